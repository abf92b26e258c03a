/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pid_file.h - parses postmaster.pid, which names the server of a data
 * directory.
 *
 * The file survives kill -9 and a power failure, so it does not prove that the
 * server runs: see process.h.
 */
#ifndef GAUSS_FILES_PID_FILE_H
#define GAUSS_FILES_PID_FILE_H

#include <limits.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct instance;

struct pid_file {
	pid_t pid;
	char datadir[PATH_MAX]; /* "" if the file is shorter */
	int64_t begun_s;        /* seconds since 1970; 0 if missing */
	unsigned port;          /* 0 if missing */
	char socket_dir[PATH_MAX];
};

/* Returns false unless the first line is a process ID. In particular, returns
 * false for the empty file that a start without GAUSSHOME leaves behind. */
bool pid_file_parse(const char *text, struct pid_file *ret_file);

/* Reads postmaster.pid; also returns false if it does not exist. */
bool pid_file_read(const struct instance *instance, struct pid_file *ret_file);

#endif
