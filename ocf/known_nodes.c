/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/known_nodes.h"

#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "lib/run.h"
#include "lib/why.h"

#define AGAIN_MS 100

/* Parses "1 n1 member", "2 n2 lost" or "0 n3 ". */
static bool
parse_line(const char *line, struct known_node *ret_node)
{
	char state[16] = "";

	if (sscanf(line, "%u %255s%*1[ ]%15[a-z]", &ret_node->id,
		ret_node->name, state) < 2)
		return false;
	ret_node->is_lost = ret_node->id != 0 && strcmp(state, "lost") == 0;
	return true;
}

void
known_nodes_parse(const char *list, struct known_nodes *ret_known)
{
	const char *line = list;

	ret_known->n = 0;
	while (line != NULL && ret_known->n < NODES_MAX) {
		ret_known->n +=
		    parse_line(line, &ret_known->nodes[ret_known->n]);
		line = strchr(line, '\n');
		line += line != NULL;
	}
}

bool
known_nodes_read(
    struct known_nodes *ret_known, struct moment deadline, struct why *why)
{
	const char *const argv[] = { "crm_node", "--list", NULL };
	struct run list = { .argv = argv, .deadline = deadline };

	ret_known->n = 0;
	if (!run(&list, why))
		return false;
	known_nodes_parse(list.output, ret_known);
	return true;
}

const struct known_node *
known_nodes_find(const struct known_nodes *known, const char *name)
{
	for (unsigned i = 0; i < known->n; i++)
		if (strcmp(known->nodes[i].name, name) == 0)
			return &known->nodes[i];
	return NULL;
}

const struct known_node *
known_nodes_at(const struct known_nodes *known, uint32_t id)
{
	for (unsigned i = 0; i < known->n; i++)
		if (known->nodes[i].id == id)
			return &known->nodes[i];
	return NULL;
}

/* Runs crm_node with the lowest priority, so that the controller can read the
 * request before crm_node closes the connection. */
bool
known_nodes_forget(const char *name, struct moment deadline, struct why *why)
{
	const char *const argv[] = { "chrt", "--idle", "0", "crm_node",
		"--force", "--remove", name, NULL };
	struct known_nodes known;

	while (known_nodes_read(&known, deadline, why)) {
		struct run forget = { .argv = argv, .deadline = deadline };

		if (known_nodes_find(&known, name) == NULL)
			return true;
		if (moment_left_ms(deadline, moment_now()) == 0) {
			why_set(why,
			    "Pacemaker's controller still has %s: run crm_node --force --remove %s until crm_node --list no longer shows it",
			    name, name);
			return false;
		}
		if (!run(&forget, why))
			(void)poll(NULL, 0, AGAIN_MS);
	}
	return false;
}
