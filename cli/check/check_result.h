/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_result.h - the findings of all nodes in one list, in which a finding
 * that several nodes report appears once.  Pure.
 */
#ifndef CLI_CHECK_CHECK_RESULT_H
#define CLI_CHECK_CHECK_RESULT_H

#include "cli/check/findings.h"
#include "cli/remote/remote.h"

#define CHECK_RESULT_NODES_MAX (SETTINGS_NODES_MAX + 1)

struct check_result {
	unsigned nnodes; /* nodes[0] is the local node */
	struct check_result_node {
		char name[REMOTE_NAME_MAX];
		struct why unchecked; /* why the node was not checked, or "" */
	} nodes[CHECK_RESULT_NODES_MAX];
	/* Sets of nodes, in which bit i stands for nodes[i]. */
	uint64_t checked;
	/* The nodes that reported each finding; empty for a finding about the
	 * check itself. */
	uint64_t reporters[FINDINGS_MAX];
	struct findings findings;
};

/*
 * The remote command that runs gaussha check on behalf of another node. Its
 * output is that of REMOTE_COMMAND_CHECK, but may include translations. Since
 * 0.8.0.
 */
extern const struct envelope_command check_command;

/*
 * Initializes *result with the findings of the local node, which keep their
 * order.
 */
void check_result_init(
    struct check_result *result, const char *node, const struct findings *own);

/*
 * Adds another node's findings from REMOTE_COMMAND_CHECK, or the reason why
 * that node could not be checked.
 */
void check_result_add(
    struct check_result *result, const struct remote_node *node);

/* Adds a finding that lists the checked nodes, if there are several nodes. */
void check_result_finish(struct check_result *result);

/*
 * Returns the names of the nodes in a bit set, as "n1, n2". The text is valid
 * until the next call.
 */
const char *check_result_names(const struct check_result *result, uint64_t set);

/* Returns the output of --json; valid until the next call. */
const char *check_result_json(const struct check_result *result);

/* Returns true if two findings describe the same thing. */
bool check_result_is_same(const struct finding *a, const struct finding *b);

#endif
