/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_files.h - the small files that describe the server of a data
 * directory: postmaster.pid, postmaster.opts, gaussdb.state, term_file and
 * pg_control.
 */
#ifndef GAUSS_FILES_SERVER_FILES_H
#define GAUSS_FILES_SERVER_FILES_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>
#include <time.h>

#include "gauss/db_state.h"
#include "gauss/lsn.h"

struct instance;
struct server_state;
struct why;

/*
 * postmaster.pid names the server of a data directory.
 *
 * The file survives kill -9 and a power failure, so it does not prove that the
 * server runs: see process.h.
 */

struct pid_file {
	pid_t pid;
	char datadir[PATH_MAX]; /* "" if the file lacks this line */
	/* Start of the server, in seconds since 1970; 0 if missing. */
	int64_t begun_s;
	unsigned port; /* 0 if missing */
	char socket_dir[PATH_MAX];
};

/* Returns false unless the first line is a process ID. In particular, returns
 * false for the empty file that a start without GAUSSHOME leaves behind. */
bool server_pid_file_parse(const char *text, struct pid_file *ret_file);

/* Reads postmaster.pid; also returns false if it does not exist. */
bool server_pid_file_read(
    const struct instance *instance, struct pid_file *ret_file);

/* gs_ctl build writes its pid to the first file. The second one marks data that
 * a build has begun to replace. */
#define SERVER_BUILD_PID_FILE "gs_build.pid"
#define SERVER_BUILD_MARKER   "build_completed.start"

/* Returns the pid of the last build, 0 if that build has finished, or -1 if the
 * file is missing. */
long server_build_pid_read(const struct instance *instance);

/*
 * postmaster.opts shows which installation last ran an instance, and in which
 * role.
 */

/*
 * Extracts "/opt/og" from "/opt/og/bin/gaussdb ...". Returns false and leaves
 * *ret_gausshome unchanged if the text does not begin like that, or does not
 * fit.
 */
bool server_opts_parse_gausshome(
    const char *text, char *ret_gausshome, size_t size);

/* As server_opts_parse_gausshome(), for the instance's file. */
bool server_opts_gausshome(
    const struct instance *instance, char *ret_gausshome, size_t size);

/* Returns ROLE_PRIMARY or ROLE_NORMAL if the last server accepted writes,
 * otherwise ROLE_UNKNOWN. openGauss updates the file at a promotion. */
enum role server_opts_role(const struct instance *instance);

/*
 * Removes every option "-u NUMBER" (the old openGauss version during an
 * upgrade) from the first line of postmaster.opts, and pads that line with
 * blanks to its former length. Returns false if there is no such option.
 */
bool server_opts_strip_number(char *text);

/* Returns true if postmaster.opts has an option "-u NUMBER". */
bool server_opts_has_number(const struct instance *instance);

/*
 * Removes "-u NUMBER" from postmaster.opts. Keeps the file's modification time,
 * which lone_run.h uses as the time of the last start. Returns 0 or -errno.
 */
int server_opts_remove_number(const struct instance *instance);

/*
 * An instance stores its state in gaussdb.state.
 *
 * The file is binary and has 72 bytes in openGauss 3.0 to 7.0. A stop or crash
 * does not reset it, and a build rewrites it, so use it only while a server or
 * a build runs.
 */

#define STATE_FILE_SIZE 72

struct state_file {
	enum role role;
	enum db_state db_state;
	bool building; /* written by a build, not by a server */
	bool is_full_build;
	int percent; /* progress of the build, 0 to 100; -1 if unknown */
};

/* Returns false if the data is too short or has invalid values. */
bool server_state_file_parse(
    const unsigned char *bytes, size_t nbytes, struct state_file *ret_state);

/* Reads gaussdb.state in the data directory. */
bool server_state_file_read(
    const struct instance *instance, struct state_file *ret_state);

/*
 * The term is openGauss's counter of failovers. The file term_file in the data
 * directory raises a server's term, and holds the new value in four bytes.
 */

/*
 * Writes term_file. A running primary adopts the new term the next time that a
 * query reads its WAL position.
 */
bool server_term_file_write(
    const struct instance *instance, uint64_t term, struct why *why);

/*
 * Sets state->term from term_file if a primary has reported the term 0, as it
 * does if it has never been a standby. The query that filled *state has already
 * made the server adopt the term in that file.
 */
void server_term_file_complete(
    const struct instance *instance, struct server_state *state);

/* Returns the system identifier, with which global/pg_control begins, or 0. It
 * is the same in all copies of a database. */
uint64_t server_system_identifier(const struct instance *instance);

#endif
