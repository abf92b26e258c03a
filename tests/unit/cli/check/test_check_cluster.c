/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_cluster.h"

#include <stddef.h>
#include <string.h>

#include "cli/cluster/cib.h"
#include "lib/why.h"
#include "tests/unit/check.h"

static const struct cib_leftover *
decide(const char *id, const char *what, const char *node, const char *to)
{
	static struct cib cib;

	cib = (struct cib){
		.ndatabases = 1,
		.databases = { { .name = "db", .clone = "db-clone" } },
		.nleftovers = 1,
	};
	snprintf(cib.leftovers[0].id, CIB_NAME_MAX, "%s", id);
	snprintf(cib.leftovers[0].what, CIB_NAME_MAX, "%s", what);
	snprintf(cib.leftovers[0].node, CIB_NAME_MAX, "%s", node);
	return decide_leftover(&cib, "db", "n1", to);
}

static void
a_move_binds_the_primary_to_its_node(void)
{
	CHECK(decide("cli-prefer-db-clone", "db-clone", "n1", "n2") != NULL);
	CHECK(decide("cli-prefer-db-clone", "db-clone", "n1", "") != NULL);
	CHECK(decide("cli-prefer-db-clone", "db-clone", "n3", "n2") != NULL);
	CHECK(decide("cli-prefer-db-clone", "db-clone", "n2", "n2") == NULL);
	CHECK(decide("cli-prefer-db-clone", "db-clone", "n2", "") == NULL);
}

/* As gaussha resume asks it. */
static void
a_move_elsewhere_or_a_ban_keeps_the_primary_from_staying(void)
{
	CHECK(decide("cli-prefer-db-clone", "db-clone", "n2", "n1") != NULL);
	CHECK(decide("cli-ban-db-clone-on-n1", "db-clone", "n1", "n1") != NULL);
	CHECK(decide("cli-prefer-db-clone", "db-clone", "n1", "n1") == NULL);
	CHECK(decide("cli-ban-db-clone-on-n2", "db-clone", "n2", "n1") == NULL);
}

static void
a_ban_forbids_its_node(void)
{
	CHECK(decide("cli-ban-db-clone-on-n2", "db-clone", "n2", "n2") != NULL);
	CHECK(decide("cli-ban-db-clone-on-n2", "db-clone", "n2", "n3") == NULL);
	CHECK(decide("cli-ban-db-clone-on-n2", "db-clone", "n2", "") == NULL);
}

static void
another_resource_s_and_one_with_a_rule_do_not_count(void)
{
	CHECK(decide("cli-prefer-vip", "vip", "n1", "n2") == NULL);
	CHECK(decide("cli-prefer-db-clone", "db-clone", "", "n2") == NULL);
	CHECK(decide("cli-prefer-db", "db", "n1", "n2") != NULL);
}

static void
it_is_told_with_its_node_and_its_end(void)
{
	const struct {
		struct cib_leftover leftover;
		const char *text;
	} rows[] = {
		{ { .id = "cli-ban-a-on-n1", .node = "n1" },
		    "a move or a ban has left cli-ban-a-on-n1, about node n1" },
		{ { .id = "cli-prefer-a", .node = "n1", .end = "2026Z" },
		    "a move or a ban has left cli-prefer-a, about node n1, "
		    "until 2026Z" },
		{ { .id = "cli-ban-a" },
		    "a move or a ban has left cli-ban-a, with its own rule" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct why why;

		decide_leftover_describe(&rows[i].leftover, &why);
		CHECK_STR(why.text, rows[i].text);
	}
}

CHECK_CASES(a_move_elsewhere_or_a_ban_keeps_the_primary_from_staying,
    it_is_told_with_its_node_and_its_end, a_move_binds_the_primary_to_its_node,
    a_ban_forbids_its_node, another_resource_s_and_one_with_a_rule_do_not_count)
