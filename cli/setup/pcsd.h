/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pcsd.h - examines other servers through their pcsd, which answers before they
 * have joined the cluster.
 */
#ifndef CLI_SETUP_PCSD_H
#define CLI_SETUP_PCSD_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/setup/create_observe.h"

struct why;

/*
 * A struct pcsd_host is what "pcs host auth" has stored about a node.  pcs
 * keeps it when it removes the node from the cluster.
 */

/* The timeout for pcsd, the same as that of pcs.  On a busy host pcsd is
 * slow. */
#define PCSD_HOST_REPLY_MS 60000

struct pcsd_host {
	char address[256];
	unsigned port;
	char token[512]; /* gives root access to that node */
};

/* text: the file known-hosts.  Returns false if it has no usable entry. */
bool pcsd_host_parse(
    const char *text, const char *node, struct pcsd_host *ret_host);

bool pcsd_host_read(const char *node, struct pcsd_host *ret_host);

/*
 * Finds out whether these files exist on another node.
 *
 * Before there is a cluster, only pcsd connects the nodes.  Its request
 * check_sbd, by which pcs looks for SBD's disks, reports whether paths exist
 * and changes nothing.  No command of pcs sends it alone, so curl does.
 *
 * paths ends with NULL.  Returns false and sets *why if there is no answer for
 * every path.
 */
bool pcsd_files_exist(const char *node, const char *const paths[],
    bool ret_exist[], struct why *why);

/* Parses pcsd's reply for pcsd_files_exist(). */
bool pcsd_files_parse(const char *reply, const char *const paths[],
    bool ret_exist[], struct why *why);

/*
 * Queries the nodes' pcsd, and sets facts->is_authorised and facts->pcsd.  pcsd
 * answers only after "pcs host auth".
 */
void pcsd_status_query(struct create_facts *facts);

/* output: that of "pcs --debug pcsd status", which has the headers of the
 * replies; now: the local time in seconds since 1970.  Pure. */
void pcsd_status_parse(
    const char *output, int64_t now, struct create_facts *facts);

/*
 * Marks are numbers that gaussha prepare leaves on a server, so that gaussha
 * add can refuse it before it changes the cluster.
 *
 * Until the server has joined, only its pcsd answers, and that reports nothing
 * about a file but whether it exists (pcsd_files_exist()).  So a number is
 * stored as one empty file for each bit that is set.  0 means unknown.
 */

struct pcsd_marks {
	uint32_t release; /* in gausshome, as in fitness.h */
	uint32_t free_mb; /* for the data directory */
};

/* Marks the release, and the space for the usual data directory.  A failure
 * leaves them unknown. */
void pcsd_marks_write(const char *gausshome, uint32_t release);

/* Reads another node's marks for these paths. */
struct pcsd_marks pcsd_marks_read(
    const char *node, const char *gausshome, const char *datadir);

#endif
