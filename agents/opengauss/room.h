/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * room.h - checks whether the primary's data fits on the disk of a new data
 * directory.
 */
#ifndef OPENGAUSS_ROOM_H
#define OPENGAUSS_ROOM_H

#include <stdbool.h>

#include "lib/moment.h"

struct facts;
struct observer;
struct why;

/* Returns true if no build has copied data into the directory yet, so that the
 * disk's free space is all that a build can use. */
bool room_is_new(const struct observer *observer);

/* Queries the primary for the size of its data and its tablespaces; 0 and none
 * if it does not reply in time. */
void room_look(const struct observer *observer, struct moment deadline,
    struct facts *facts);

/* Returns false and sets *why if a build would copy WAL or a tablespace to a
 * place whose disk is not mounted. */
bool room_is_mounted(const struct observer *observer, const struct facts *facts,
    struct why *why);

/* Renames what this node has in those tablespaces, because the build would
 * delete it. Returns false and sets *why if that is impossible. */
bool room_clear(const struct observer *observer, const struct facts *facts,
    struct why *why);

#endif
