/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_marks.h - numbers that gaussha prepare leaves on a server, so that
 * gaussha add can refuse it before it changes the cluster.
 *
 * Until the server has joined, only its pcsd answers, and that reports nothing
 * about a file but whether it exists (pcsd_files.h).  So a number is stored as
 * one empty file for each bit that is set.  0 means unknown.
 */
#ifndef CLI_SETUP_SERVER_MARKS_H
#define CLI_SETUP_SERVER_MARKS_H

#include <stdint.h>

struct server_marks {
	uint32_t release; /* in gausshome, as in trial_start.h */
	uint32_t free_mb; /* for the data directory */
};

/* Marks the release, and the space for the usual data directory.  A failure
 * leaves them unknown. */
void server_marks_write(const char *gausshome, uint32_t release);

/* Reads another node's marks for these paths. */
struct server_marks server_marks_read(
    const char *node, const char *gausshome, const char *datadir);

#endif
