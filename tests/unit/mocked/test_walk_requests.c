/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha switchover, promote --force, quorum confirm and accept, interrupted
 * at every step beside a simulated keeper and Pacemaker. */
#include "cli/admin/primary_move.h"
#include "cli/admin/unlogged_tables.h"
#include "cli/arguments.h"
#include "cli/check/check_cluster.h"
#include "cli/check/check_facts.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/selection.h"
#include "cli/follow.h"
#include "cli/subcommand.h"
#include "protocol/client.h"
#include "protocol/keeper_calls.h"
#include "tests/unit/mocked/walk_run.h"

static const char *const ids[] = { "clock", "single_copy" };

static struct host {
	unsigned primary; /* 1 for n1; 0: none */
	unsigned npromotions;
	unsigned nundecided; /* answers before the quorum device's decision */
	bool is_draining, is_confirmed, is_active;
	bool is_accepted[2];
} cluster, *host;

static struct arguments arguments = { .operand = "",
	.to = "n2",
	.force = "n2",
	.off = "n1",
	.gateway = "",
	.relay = "",
	.second = "",
	.timeout_s = 5 };
static int (*command)(const struct arguments *arguments);

bool
inquiry_status(
    const char *database, struct keeper_status *ret_status, struct why *why)
{
	char text[1024];

	(void)database;
	snprintf(text, sizeof(text),
	    "{\"databases\":[{\"name\":\"db\",\"view\":{\"active\":%s},\"record\":{\"term\":%u},\"nodes\":[",
	    host->is_active ? "true" : "false", host->npromotions);
	for (unsigned i = 1; i <= 2; i++)
		(void)TEXT_APPEND(text,
		    "{\"name\":\"n%u\",\"presence\":\"heard\",\"running\":true,\"answered\":true,\"draining\":0,\"role\":\"%s\"}%s",
		    i, i == host->primary ? "Primary" : "Standby",
		    i == 1 ? "," : "]}]}");
	return keeper_status_parse(text, ret_status, why);
}

bool
keeper_drain(const char *database, struct request_drain drain, struct why *why)
{
	(void)database, (void)why;
	return set(&host->is_draining, drain.for_ms > 0);
}

static const char *veto = "";

/* Like the keeper, it lets each new request for a switchover wait once. */
bool
keeper_switchover(enum request_kind kind, const char *database,
    struct request_switchover switchover, struct answer *ret_answer,
    struct why *why)
{
	static bool has_waited;

	*ret_answer = (struct answer){ .kind = ANSWER_WAITING };
	has_waited = kind != REQUEST_FORCE && !has_waited;
	(void)database;
	CHECK_NE(switchover.id, 0);
	if (has_waited)
		return true;
	why_set(&ret_answer->why, "%s", veto);
	if (kind == REQUEST_SWITCHOVER_TRIAL) {
		ret_answer->kind = ANSWER_DONE;
		strcpy(ret_answer->around.primary, veto[0] == '\0' ? "n2" : "");
		return true;
	}
	ret_answer->kind = veto[0] == '\0' ? ANSWER_DONE : ANSWER_REFUSED;
	if (ret_answer->kind == ANSWER_REFUSED)
		return true;
	if (!walk_point(why))
		return false;
	CHECK_EQ(kind, host->primary == 0 ? REQUEST_FORCE : REQUEST_SWITCHOVER);
	CHECK_EQ(host->is_draining, arguments.wait_s > 0);
	CHECK_STR(switchover.node, "n2");
	host->primary = 2;
	host->npromotions++;
	host->is_draining = false;
	why_set(&ret_answer->why, "the request is accepted");
	return true;
}

bool
follow_move(struct move_progress *move, enum move_step target,
    const char *database, unsigned timeout_s, struct why *why)
{
	(void)move, (void)target, (void)database, (void)timeout_s;
	return walk_point(why);
}

void
check_observe_cluster(struct check_cluster *ret_cluster)
{
	ret_cluster->is_there = false;
}

bool
unlogged_tables_check(const char *resource, const char *primary,
    bool is_accepted, bool *ret_has_rows, struct why *why)
{
	(void)resource, (void)primary, (void)is_accepted, (void)why;
	if (ret_has_rows != NULL)
		*ret_has_rows = false;
	return true;
}

enum client_outcome
client_ask(const struct request *request, struct moment deadline,
    struct answer *ret_answer, char *text, size_t size, struct why *why)
{
	(void)deadline, (void)text, (void)size, (void)why;
	CHECK(IS_EQ(request->kind, REQUEST_OFF) &&
	      IS_STR(request->off.node, "n1"));
	*ret_answer = (struct answer){ .kind = host->is_active ? ANSWER_REFUSED
							       : ANSWER_DONE };
	if (host->nundecided > 0) {
		host->nundecided--;
		ret_answer->kind = ANSWER_WAITING;
		why_set(&ret_answer->why, "the device is undecided");
	}
	host->is_confirmed |= request->off.confirms;
	return CLIENT_ANSWERED;
}

bool
cib_query(const char *section, struct moment deadline,
    struct cib_answer *ret_answer, struct why *why)
{
	static char text[512];

	(void)section, (void)deadline, (void)why;
	strcpy(text, "<crm_config><cluster_property_set>");
	for (unsigned i = 0; i < 2; i++)
		if (host->is_accepted[i])
			(void)TEXT_APPEND(text,
			    "<nvpair name=\"gaussha-accepted-%s\" value=\"root\"/>",
			    ids[i]);
	(void)TEXT_APPEND(text, "</cluster_property_set></crm_config>");
	*ret_answer = (struct cib_answer){ text, strlen(text), false };
	return true;
}

static bool
simulate(struct why *why)
{
	char words[96];

	(void)why;
	for (unsigned i = 0; i < 2; i++) {
		snprintf(words, sizeof(words),
		    "crm_attribute --type crm_config --name gaussha-accepted-%s ",
		    ids[i]);
		if (has(words))
			return set(&host->is_accepted[i], has("--update"));
	}
	return false;
}

static int
type(void *shared)
{
	host = shared;
	return command(&arguments);
}

static void
tick(void *shared)
{
	struct host *on = shared;

	on->is_active = on->is_confirmed;
}

static bool
is_done(const char *said)
{
	return strstr(said, "n2 is already the primary") != NULL ||
	       strstr(said, "n1 cannot be confirmed as off") != NULL;
}

static struct walk walk = { &cluster, sizeof(cluster), type, .tick = tick,
	.is_done = is_done };

static void
walk_promotion(void)
{
	CHECK_GE(walk_all(&walk), 4);
	CHECK(IS_EQ(cluster.primary, 2) && IS_EQ(cluster.npromotions, 1));
	CHECK(!cluster.is_draining);
}

static void
a_switchover_happens_once(void)
{
	command = command_switchover;
	cluster.primary = 1;
	walk_promotion();
}

static void
a_switchover_that_waits_leaves_the_writes_on(void)
{
	arguments.wait_s = 5;
	a_switchover_happens_once();
}

static void
a_dry_run_has_the_reason_of_the_switchover(void)
{
	struct selection selection;
	struct why tried, real;

	host = &cluster;
	cluster.primary = 1;
	veto = "n2 does not stream from the primary";
	CHECK(selection_open("db", &selection, &tried));
	CHECK(primary_move_try(&selection, "n2", &tried) == NULL);
	CHECK(!primary_move_switchover(
	    &selection, &arguments, "switchover", &real));
	CHECK(IS_STR(tried.text, veto) && IS_STR(real.text, veto));
	selection_close(&selection);
}

static void
a_forced_promotion_happens_once(void)
{
	command = command_promote;
	walk.input = "n2\n";
	walk_promotion();
}

static void
a_node_is_confirmed_as_off(void)
{
	command = command_quorum;
	arguments.operand = "confirm";
	walk.input = "n1\n";
	CHECK_GE(walk_all(&walk), 2);
	CHECK(cluster.is_active);
	CHECK_HAS(walk_said, "This node continues without n1.");
}

static void
a_confirmation_waits_for_the_quorum_device(void)
{
	cluster.nundecided = 5;
	a_node_is_confirmed_as_off();
}

static void
findings_are_accepted_and_shown_again(void)
{
	command = command_accept;
	arguments.noperands = 2;
	memcpy(arguments.operands, ids, sizeof(ids));
	CHECK_GE(walk_all(&walk), 4);
	CHECK(cluster.is_accepted[0] && cluster.is_accepted[1]);
	arguments.undo = true;
	CHECK_GE(walk_all(&walk), 4);
	CHECK(!cluster.is_accepted[0] && !cluster.is_accepted[1]);
}

CHECK_CASES(a_switchover_happens_once,
    a_dry_run_has_the_reason_of_the_switchover,
    a_switchover_that_waits_leaves_the_writes_on,
    a_forced_promotion_happens_once, a_node_is_confirmed_as_off,
    a_confirmation_waits_for_the_quorum_device,
    findings_are_accepted_and_shown_again)
