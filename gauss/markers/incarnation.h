/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * incarnation.h - identifies the content of a data directory.
 *
 * The incarnation is a random number in the file gaussha.incarnation, stored
 * with the name of the node for which it was generated. The keepers compare it
 * to detect that a node's data was replaced, so that its earlier WAL position
 * no longer counts. A build copies the file of the source node, or leaves no
 * file; both are read as "unknown" here, and assign_incarnation() then
 * generates a new number.
 */
#ifndef GAUSS_MARKERS_INCARNATION_H
#define GAUSS_MARKERS_INCARNATION_H

#include <stdbool.h>
#include <stdint.h>

struct instance;
struct why;

/*
 * Reads the random id of the data directory's content from gaussha.incarnation.
 * Returns 0 if the file is missing, damaged, or belongs to another node.
 */
uint64_t incarnation_read(const struct instance *instance, const char *node);

/*
 * Stores a new random id for the data directory's content in
 * gaussha.incarnation. The id is never 0, and is on disk when this returns
 * true.
 */
bool incarnation_renew(const struct instance *instance, const char *node,
    uint64_t *ret_id, struct why *why);

/* Removes the file. Also returns true if there was none. */
bool incarnation_remove(const struct instance *instance, struct why *why);

/* Returns true if this node's own data was put back into the directory after an
 * unfinished build had begun there. */
bool incarnation_has_returned(
    const struct instance *instance, const char *node);

/* Parses "<16 hexadecimal digits> <node>"; returns 0 for any other text. */
uint64_t incarnation_parse(const char *text, const char *node);

#endif
