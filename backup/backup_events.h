/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_events.h - gaussha backup events, which helps to find the time of a
 * mistake in the WAL archive.
 */
#ifndef BACKUP_EVENTS_H
#define BACKUP_EVENTS_H

struct arguments;

/* Returns the exit status. */
int backup_events_list(const struct arguments *arguments);

#endif
