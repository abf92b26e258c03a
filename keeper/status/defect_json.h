/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * defect_json.h - shows in the status why nodes could not serve.
 */
#ifndef KEEPER_STATUS_DEFECT_JSON_H
#define KEEPER_STATUS_DEFECT_JSON_H

struct json;
struct report;

/* Adds "could_serve" to a node's object, and "defect" if it has one. */
void defect_json_print(struct json *json, const struct report *report);

/* Adds the cause and the remedy to a list of remarks, if there is a defect. */
void defect_json_print_remark(struct json *json, const struct report *report);

#endif
