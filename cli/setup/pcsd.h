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
#include "gauss/settings/fingerprint.h"
#include "lib/file.h"
#include "lib/own_files.h"

struct prepare_facts;

#define PCSD_PORT 2224

/*
 * Runs a command of pcs that asks pcsd.  Returns its output, until the next
 * call, even if it fails.
 */
char *pcsd_ask(const char *const argv[]);

/*
 * What "pcs host auth" has stored about a node. pcs keeps this entry even after
 * the node is removed from the cluster.
 */
struct pcsd_host {
	char address[256];
	unsigned port;
	char token[512]; /* gives root access to that node */
};

/*
 * Finds the node's entry in the text of pcs's file known-hosts. Returns false
 * if there is no usable entry.
 */
bool pcsd_host_parse(
    const char *text, const char *node, struct pcsd_host *ret_host);

bool pcsd_host_read(const char *node, struct pcsd_host *ret_host);

/*
 * Finds out whether these files exist on another node. Before there is a
 * cluster, the nodes can be reached only through pcsd. Its request check_sbd,
 * by which pcs looks for SBD's disks, reports whether paths exist and changes
 * nothing. No pcs command sends only that request, so it is sent with curl.
 *
 * paths ends with NULL. Returns false and sets *why unless there is an answer
 * for every path.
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

/*
 * Fills in facts->pcsd from the output of "pcs --debug pcsd status", which
 * includes the HTTP headers of the replies. "now" is the local time in seconds
 * since 1970. Pure.
 */
void pcsd_status_parse(
    const char *output, int64_t now, struct create_facts *facts);

/*
 * Marks are numbers that gaussha prepare stores on a server, so that gaussha
 * add can refuse an unsuitable server before it changes the cluster.
 *
 * Until the server has joined, only its pcsd answers, and pcsd can only report
 * whether a file exists (pcsd_files_exist()). So a number is stored as one
 * empty file for each bit that is set. 0 means unknown.
 */

/*
 * Stores openGauss's version, the free space for the default data directory,
 * the lowest tolerance for stalls that a watchdog allows, and the directories
 * that the database's owner cannot use. After a failure they are unknown.
 */
void pcsd_marks_write(const char *gausshome, const struct prepare_facts *facts,
    unsigned watchdog_s);

#define PCSD_MARKS OWN_DIRECTORY_STATE "/" STATE_FILE_PREPARED

/*
 * The file that exists if the owner could not use this directory, as a
 * PATH_OF(). Only GAUSSHOME, USUAL_DIRECTORY and the directories in that are
 * judged.
 */
#define PCSD_MARKS_DENIAL(directory)                                           \
	PATH_OF(PCSD_MARKS "/%08x.denied", fingerprint_hash(directory))

/*
 * Reads a number that pcsd_marks_write() has stored on another node:
 * openGauss's version in a GAUSSHOME, such as 5000003, or the free MB for a
 * data directory.
 */
uint32_t pcsd_marks_read(const char *node, const char *directory);

/*
 * Reads watchdog_s of pcsd_marks_write(), and whether the node has any watchdog
 * device now.
 */
bool pcsd_marks_read_watchdog(const char *node, bool *ret_has_device,
    unsigned *ret_watchdog_s, struct why *why);

#endif
