/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * config.h - corosync's configuration as one plain value, which can be compared
 * and passed between processes.
 */
#ifndef LINK_CONFIG_H
#define LINK_CONFIG_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/link/address.h"

#define CONFIG_MODEL "gateway" /* the model of GaussHA's quorum device */

#define CONFIG_NODES_MAX     16
#define CONFIG_ADDRESSES_MAX 8 /* one for each of corosync's links */
#define CONFIG_ROWS_MAX      16
#define CONFIG_NAME_MAX      64
#define CONFIG_VALUE_MAX     256

struct config_node {
	uint32_t id;
	char name[CONFIG_NAME_MAX]; /* from corosync.conf; "" if it has none */
	unsigned votes;
	unsigned naddresses;
	struct address addresses[CONFIG_ADDRESSES_MAX];
};

struct config_row {
	char name[CONFIG_NAME_MAX];
	char value[CONFIG_VALUE_MAX];
};

struct config {
	bool has_device; /* a quorum device of CONFIG_MODEL is configured */
	unsigned device_votes;
	uint32_t self; /* this node's id */
	unsigned nnodes;
	/* Ascending by id. nnodes also counts nodes that do not fit in here. */
	struct config_node nodes[CONFIG_NODES_MAX];
	unsigned nrows; /* the options in the device's section "gateway" */
	struct config_row rows[CONFIG_ROWS_MAX];
	/* The first option that is set and lets less than a majority act:
	 * two_node, last_man_standing, ...; "" if none is. */
	char not_exclusive[CONFIG_NAME_MAX];
	bool waits_for_all;
	unsigned timeout_ms, sync_timeout_ms; /* of the quorum device */
	unsigned tolerance_s;                 /* fencing/tolerance.h; 0: none */
	char key_file[CONFIG_VALUE_MAX];      /* "": corosync's default */
};

/* Returns the index in nodes[] of the node with this id, or CONFIG_NODES_MAX if
 * there is none. */
unsigned config_index(const struct config *config, uint32_t id);

/* Returns true if the configuration lists exactly these nodes, in this
 * order. */
bool config_lists(const struct config *config, const uint32_t *ids, unsigned n);

bool config_equal(const struct config *a, const struct config *b);

#endif
