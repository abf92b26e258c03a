/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * term_file.h - reads and writes term_file, which gives an instance a higher
 * term.
 *
 * The file has only four bytes for the term.
 */
#ifndef GAUSS_FILES_TERM_FILE_H
#define GAUSS_FILES_TERM_FILE_H

#include <stdbool.h>
#include <stdint.h>

struct instance;
struct server_state;
struct why;

/* Writes the file. A running primary adopts the term when its WAL position is
 * queried next. */
bool term_file_write(
    const struct instance *instance, uint64_t term, struct why *why);

/*
 * Fills in the term of a primary that reports 0 because it has never been a
 * standby. The query that filled *state has already made it adopt the term in
 * the file.
 */
void term_file_complete(
    const struct instance *instance, struct server_state *state);

#endif
