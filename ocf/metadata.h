/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * metadata.h - generates the OCF 1.1 meta-data and the manual page of an agent
 * from its tables.
 *
 * The meta-data is valid for ra-api-1.dtd, with the internal subset that
 * ocf-tester needs, and for the OCF 1.1 schema of pcs. Only the build calls
 * this: agents contain the generated text, and need not load libxml2.
 */
#ifndef OCF_METADATA_H
#define OCF_METADATA_H

#include <stdbool.h>
#include <stdio.h>

struct agent;

/* Returns false if the text could not be generated or written completely. */
bool metadata_print(const struct agent *agent, FILE *out);

/*
 * Generates the manual page of an agent (section 7) from the same tables as its
 * meta-data.
 */
bool metadata_print_manpage(const struct agent *agent, FILE *out);

#endif
