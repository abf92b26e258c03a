/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * readmission.h - removes this node's records when the cluster includes it
 * again after having continued without it.
 *
 * The records of the nodes that served meanwhile are the valid ones. If an
 * administrator let this node act alone, its own records may look newer.
 */
#ifndef KEEPER_READMISSION_H
#define KEEPER_READMISSION_H

#include <stdbool.h>

/* Returns true if there were any records. Then the keeper must end, and start
 * again without them. */
bool readmission_forget(const char *directory);

#endif
