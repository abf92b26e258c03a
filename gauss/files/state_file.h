/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * state_file.h - reads gaussdb.state, in which an instance stores its state.
 *
 * The file is binary and has 72 bytes in openGauss 2.0 to 7.0. A stop or crash
 * does not reset it, and a build rewrites it, so use it only while a server or
 * a build runs.
 */
#ifndef GAUSS_FILES_STATE_FILE_H
#define GAUSS_FILES_STATE_FILE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include "gauss/db_state.h"
#include "gauss/detail.h"
#include "gauss/lsn.h"
#include "gauss/role.h"

struct instance;

#define STATE_FILE_SIZE 72

struct state_file {
	enum role role;
	enum db_state db_state;
	enum detail detail; /* reason for a rebuild, or DETAIL_NORMAL */
	int connections;
	struct lsn lsn; /* 0 on a primary, which does not store it */
	uint64_t term;  /* 0 on a primary */
	bool building;  /* written by a build, not by a server */
	int percent;    /* progress of the build, 0 to 100; -1 if unknown */
	time_t written; /* modification time; 0 from state_file_parse() */
};

/* Returns false if the data is too short or has invalid values. */
bool state_file_parse(
    const unsigned char *bytes, size_t nbytes, struct state_file *ret_state);

/* Reads gaussdb.state in the data directory. */
bool state_file_read(
    const struct instance *instance, struct state_file *ret_state);

#endif
