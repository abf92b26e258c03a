/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * selection.h - the database that a command applies to, with the keeper's
 * status of it.
 */
#ifndef CLI_SELECTION_H
#define CLI_SELECTION_H

#include <stdbool.h>

#include "cli/json_read.h"
#include "keeper/api/request.h"

struct why;

struct choice {
	struct json_document document;
	const struct json_value *database;
	char name[REQUEST_NAME_MAX];
};

/* name: "" for the only database.  On failure returns false and sets *why;
 * choice_drop() is not needed then. */
bool choice_make(const char *name, struct choice *ret_choice, struct why *why);

/* Why choice_make() found no database of this name. */
enum choice_misnomer {
	/* the name is fine, or the keeper does not answer */
	CHOICE_MISNOMER_NONE,
	CHOICE_MISNOMER_NODE, /* it is the name of a node */
	CHOICE_MISNOMER_UNKNOWN,
};

enum choice_misnomer choice_misnomer(const char *name);

void choice_drop(struct choice *choice);

/* Prepares a request about the database and a node ("" for none).  Returns
 * false and sets *why if the node's name is too long. */
bool choice_request(const struct choice *choice, enum request_kind kind,
    const char *node, struct request *ret_request, struct why *why);

#endif
