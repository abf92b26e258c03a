/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * report_peers.h - gets the other nodes' parts for gaussha report, through the
 * keepers and Corosync.
 */
#ifndef CLI_REPORT_REPORT_PEERS_H
#define CLI_REPORT_REPORT_PEERS_H

#include <stdint.h>

#include "cli/common/settings.h"
#include "cli/report/time_span.h"
#include "cpg/part_transfer.h"

#define REPORT_PEERS_NAME_MAX 65

struct report_peer {
	char name[REPORT_PEERS_NAME_MAX]; /* can be used as a file's name */
	uint32_t node;
	struct why missing; /* the reason, or "" */
	struct part_transfer transfer;
};

struct report_peers {
	char self[REPORT_PEERS_NAME_MAX];
	unsigned n;
	struct report_peer peers[SETTINGS_NODES_MAX];
	struct moment asked_at;
};

/* Lists the nodes of corosync.conf, and finds this one among them. */
void report_peers_list(
    const struct settings *corosync, struct report_peers *ret_peers);

/* Makes the other nodes begin to collect. */
void report_peers_ask(struct report_peers *peers, struct time_span span);

/* Unpacks each part into a new directory with the node's name. */
void report_peers_fetch(struct report_peers *peers, const char *directory);

#endif
