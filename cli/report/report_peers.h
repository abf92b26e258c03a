/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * report_peers.h - fetches the other nodes' files for gaussha report, through
 * the keepers and Corosync.  The files of one node are called its part.
 */
#ifndef CLI_REPORT_REPORT_PEERS_H
#define CLI_REPORT_REPORT_PEERS_H

#include <stdbool.h>

#include "cli/remote/remote.h"
#include "cli/report/time_span.h"

struct why;

/* Requests that the other nodes begin to collect their files. */
void report_peers_start(struct remote_nodes *peers, struct time_span span);

/*
 * Fetches each node's files, and unpacks them into a new subdirectory with the
 * node's name. If a node's files are missing, its member "why" has the reason.
 */
void report_peers_fetch(struct remote_nodes *peers, const char *directory);

#define PART_ARCHIVE_MB_MAX 1024

/*
 * Checks and unpacks the archive with another node's files. This runs as root,
 * so the archive must contain only plain files of a limited size. fd is a
 * .tar.gz file with the directories REPORT/NODE. Their content goes into
 * "directory", which must not exist.
 */
bool report_peers_unpack(int fd, const char *directory, struct why *why);

#endif
