/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cib_query.h - reads a section of Pacemaker's configuration with cibadmin.
 */
#ifndef CLI_CIB_QUERY_H
#define CLI_CIB_QUERY_H

#include <stdbool.h>
#include <stddef.h>

#include "lib/moment.h"

struct why;

/* The reason of a failure if Pacemaker is stopped. */
#define CIB_QUERY_STOPPED "it does not run here"

struct cib_answer {
	const char *text; /* valid until the next query */
	size_t size;
	bool is_late; /* timed out */
};

/* Returns false and sets *why if cibadmin fails or times out. */
bool cib_query(const char *section, struct moment deadline,
    struct cib_answer *ret_answer, struct why *why);

#endif
