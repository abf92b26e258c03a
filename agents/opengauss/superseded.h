/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * superseded.h - keeps a node's data before a rebuild replaces it, as a kept
 * copy (gauss/files/kept_copy.h).
 */
#ifndef OPENGAUSS_SUPERSEDED_H
#define OPENGAUSS_SUPERSEDED_H

#include <stdbool.h>

#include "lib/moment.h"

struct instance;
struct observer;
struct why;

/* For data from before the last restore, which is never started. Renames the
 * data directory and creates a new one. Returns false and sets *why if either
 * is impossible. */
bool superseded_keep(
    const struct observer *observer, struct moment deadline, struct why *why);

/* The same for any other data; stops the server first. */
bool superseded_stop_and_keep(
    struct observer *observer, struct moment deadline, struct why *why);

/* Call this before a start. Isolates the copies beside the data directory.
 * Returns true if that directory was a copy itself, and its settings have
 * changed. */
bool superseded_review_copies(const struct instance *instance);

#endif
