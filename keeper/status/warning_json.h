/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * warning_json.h - a warning in the status, with its remedy.
 */
#ifndef KEEPER_STATUS_WARNING_JSON_H
#define KEEPER_STATUS_WARNING_JSON_H

#include <stdbool.h>

#include "lib/why.h"

struct json;

struct warning {
	struct why sentence, remedy;
	bool is_fault;
};

/* Adds an object to an open array. */
void warning_json_print(struct json *json, const struct warning *warning);

#endif
