/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * report_code.h - reports in packets and in JSON. The tables in report_code.c
 * name each field once.
 */
#ifndef KEEPER_SERVICES_GROUP_REPORT_CODE_H
#define KEEPER_SERVICES_GROUP_REPORT_CODE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "gauss/lsn.h"

struct json;
struct report;
struct wire_in;
struct wire_out;

/*
 * Adds a WAL position to the open JSON object, as "" if the position is
 * unknown.
 */
void report_code_print_position(
    struct json *json, const char *name, struct lsn lsn);

void report_code_put(struct wire_out *out, const struct report *report);

/* Returns false if the data is invalid. */
bool report_code_get(struct wire_in *in, struct report *ret_report);

/* Adds the fields that have a name in JSON to the open object. */
void report_code_print(struct json *json, const struct report *report);

#endif
