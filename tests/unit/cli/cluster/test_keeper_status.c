/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/keeper_status.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static struct keeper_status status;
static struct why why;

static const struct status_node *
parse_node(const char *members)
{
	char text[256];

	snprintf(text, sizeof(text), "{\"databases\":[{\"nodes\":[{%s}]}]}",
	    members);
	keeper_status_free(&status);
	CHECK(keeper_status_parse(text, &status, &why));
	return status.databases->nodes;
}

static void
absence_differs_from_zero(void)
{
	const struct status_node *node = parse_node("\"draining\":0");

	CHECK(node->has.draining && node->draining == 0);
	node = parse_node("\"draining\":null");
	CHECK(node->has.draining && node->draining == 0);
	node = parse_node("\"draining\":7");
	CHECK(node->has.draining && node->draining == 7);
	node = parse_node("");
	CHECK(!node->has.draining && node->draining == 0);
	keeper_status_free(&status);
}

static void
a_text_is_never_null(void)
{
	const struct status_node *node = parse_node("\"name\":7,\"zone\":null");

	CHECK_STR(node->name, "");
	CHECK_STR(node->zone, "");
	CHECK_STR(node->role, "");
	CHECK_STR(node->defect.cause, "");
	CHECK_STR(status.databases->region.other.name, "");
	keeper_status_free(&status);
}

static void
unknown_keys_and_other_types_are_ignored(void)
{
	const struct status_node *node = parse_node(
	    "\"later\":{\"id\":9},\"id\":2,\"running\":1,\"term\":\"7\","
	    "\"standbys\":{\"a\":{}},\"defect\":[{\"prevents_start\":true}]");

	CHECK_EQ(node->id, 2);
	CHECK(!node->running && !node->defect.prevents_start);
	CHECK_EQ(node->term, 0);
	CHECK(node->standbys == NULL);
	keeper_status_free(&status);
}

static void
nothing_is_cut_off(void)
{
	const struct status_id *keeper;
	int64_t n = 0;
	char *text;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	fprintf(out,
	    "{\"databases\":[{\"remarks\":[\"%50000s\"],\"view\":{\"group\":[0",
	    "");
	for (int id = 1; id < 5000; id++)
		fprintf(out, ",%d", id);
	fputs("]}}]}", out);
	fclose(out);
	CHECK(keeper_status_parse(text, &status, &why));
	free(text);
	CHECK_EQ(strlen(status.databases->remarks->text), 50000);
	for (keeper = status.databases->view.group;
	     keeper != NULL && keeper->id == n; keeper = keeper->next)
		n++;
	CHECK_EQ(n, 5000);
	keeper_status_free(&status);
}

static void
a_failure_leaves_nothing_to_free(void)
{
	struct keeper_history history;

	CHECK(!keeper_status_parse("{\"node\":", &status, &why));
	CHECK_STR(why.text,
	    "the keeper's answer is invalid: not JSON: unexpected end of data at byte 8");
	CHECK(!keeper_status_parse("{\"error\":\"too much\"}", &status, &why));
	CHECK_STR(why.text, "the keeper reports: too much");
	CHECK(status.storage == NULL);
	CHECK(!keeper_history_parse("{\"error\":\"no\"}", &history, &why));
	CHECK_STR(why.text, "the keeper reports: no");
	CHECK(history.storage == NULL);
}

CHECK_CASES(absence_differs_from_zero, a_text_is_never_null,
    unknown_keys_and_other_types_are_ignored, nothing_is_cut_off,
    a_failure_leaves_nothing_to_free)
