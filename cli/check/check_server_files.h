/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_server_files.h - checks the files that a server needs outside of its
 * data directory: its programs, its Unix socket, its log, and their
 * directories.
 */
#ifndef CLI_CHECK_CHECK_SERVER_FILES_H
#define CLI_CHECK_CHECK_SERVER_FILES_H

#include <stdbool.h>

#include "gauss/defect.h"

#define CHECK_MISSING_MAX 5

struct check_server_files {
	struct defect start, tls; /* see gauss/files/requirements.h */
	/* socket file deleted while the server listens */
	char lost_socket[256];
	bool has_single_log;  /* logging_collector is off */
	bool has_wide_socket; /* see server_settings.h */
	/* a part of GAUSSHOME or of its path that other users can change, or ""
	 */
	char loose_program[256];
	unsigned nmissing;
	struct {
		char setting[32], path[256];
		/* configured directories that do not exist */
	} missing[CHECK_MISSING_MAX];
};

struct findings;
struct instance;

void observe_server_files(
    const struct instance *instance, struct check_server_files *ret_files);

/* database: the name of the resource. */
void decide_check_server_files(const struct check_server_files *files,
    const char *database, const char *owner, const char *datadir,
    struct findings *findings);

#endif
