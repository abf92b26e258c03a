/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * report_code.h - reports in packets and in JSON. The tables in report_code.c
 * name each field once.
 */
#ifndef PROTOCOL_REPORT_CODE_H
#define PROTOCOL_REPORT_CODE_H

#include "gauss/lsn.h"
#include "lib/field.h"

struct json;
struct report;

/*
 * Adds a WAL position to the open JSON object, as "" if the position is
 * unknown.
 */
void report_code_print_position(
    struct json *json, const char *name, struct lsn lsn);

extern const struct field report_fields[];

/* Adds the fields that have a name in JSON to the open object. */
void report_code_print(struct json *json, const struct report *report);

#endif
