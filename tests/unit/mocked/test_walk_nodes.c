/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha add, remove and replace, interrupted at every step on a simulated
 * cluster.  They are typed on n1, the primary. */
#include "cli/arguments.h"
#include "cli/check/check_facts.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/cluster/selection.h"
#include "cli/nodes/nodes_observe.h"
#include "cli/subcommand.h"
#include "cpg/decide_device_votes.h"
#include "gauss/files/small_file.h"
#include "ocf/pacemaker.h"
#include "protocol/keeper_calls.h"
#include "tests/unit/keeper_says.h"
#include "tests/unit/mocked/walk_run.h"

#define LAST_NODE 9

/* A corosync.conf.  Arrays of nodes begin at 1. */
struct conf {
	bool lists[LAST_NODE + 1], has_device;
	unsigned char votes;
};

static struct host {
	struct conf here, others, loaded;
	struct node {
		bool has_conf, is_enabled, is_online, has_token;
		bool is_known; /* to Pacemaker */
	} nodes[LAST_NODE + 1];
	bool runs_device, one_standby, may_stand_alone;
	unsigned char noted, third_peer; /* numbers of nodes */
} cluster, *host;

static unsigned
count(const struct conf *conf)
{
	unsigned n = 0;

	for (unsigned i = 1; i <= LAST_NODE; i++)
		n += conf->lists[i];
	return n;
}

static unsigned
number_of(const char *name)
{
	return (unsigned)(name[1] - '0');
}

/* pcs writes the other nodes' files after this node's, and then reloads. */
static bool
distribute(struct why *why)
{
	if (!walk_point(why))
		return false;
	host->others = host->here;
	if (!walk_point(why))
		return false;
	host->loaded = host->here;
	return true;
}

static bool
simulate_node(unsigned i, struct why *why)
{
	struct node *node = &host->nodes[i];

	if (has("host auth"))
		return set(&node->has_token, true);
	if (has("node add"))
		return node->has_token && !node->is_known &&
		       !host->here.lists[i] && make(&node->has_conf) &&
		       walk_point(why) && make(&host->here.lists[i]) &&
		       distribute(why) && set(&node->is_enabled, true) &&
		       walk_point(why) && set(&node->is_online, true) &&
		       set(&node->is_known, true);
	if (has("node remove"))
		return host->here.lists[i] &&
		       (node->is_online || has("--skip-offline")) &&
		       set(&node->is_online, false) && walk_point(why) &&
		       set(&host->here.lists[i], false) && distribute(why);
	if (has("crm_node --force --remove"))
		return !host->loaded.lists[i] && set(&node->is_known, false);
	if (has("cluster enable"))
		return set(&node->is_enabled, true);
	return has("cluster start") && host->loaded.lists[i] &&
	       set(&node->is_online, true) && set(&node->is_known, true);
}

static bool
simulate(struct why *why)
{
	for (unsigned i = 3; i <= LAST_NODE; i++) {
		char word[16];

		snprintf(word, sizeof(word), " n%u ", i);
		if (has(word))
			return simulate_node(i, why);
	}
	if (has("gaussha quorum enable")) {
		host->here.has_device = true;
		host->here.votes =
		    (unsigned char)decide_device_votes(count(&host->here));
	} else if (has("cluster sync")) {
		host->others = host->here;
	} else if (has("cluster reload")) {
		host->loaded = host->others;
	} else if (has("cluster start --all")) {
		host->runs_device = host->loaded.has_device;
	} else if (has("resource update db")) {
		if (has("sync_standbys="))
			host->one_standby = has("sync_standbys=1");
		if (has("sync_least="))
			host->may_stand_alone = has("sync_least=0");
	} else {
		return has("cluster enable --all");
	}
	return true;
}

bool
corosync_file_lock(struct why *why)
{
	(void)why;
	return true;
}

bool
corosync_file_read(char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	int n = sprintf(ret_text, "totem {\nversion: 2\n}\nnodelist {\n");

	(void)why;
	for (unsigned i = 1; i <= LAST_NODE; i++)
		if (host->here.lists[i])
			n += sprintf(ret_text + n,
			    "node {\nname: n%u\nnodeid: %u\nring0_addr: 10.0.0.%u\n}\n",
			    i, i, i);
	sprintf(ret_text + n,
	    "}\nquorum {\nprovider: corosync_votequorum\ndevice {\nmodel: gateway\nvotes: %u\n}\n}\n",
	    host->here.votes);
	return true;
}

bool
corosync_file_replace(const char *text, struct why *why)
{
	(void)why;
	host->here.votes = strstr(text, "votes: 1") != NULL;
	return true;
}

bool
settings_read(struct settings *ret_settings)
{
	static char text[COROSYNC_CONF_MAX];

	return corosync_file_read(text, NULL) &&
	       settings_of_file(text, ret_settings);
}

int
small_file_write(
    const char *directory, const char *name, const void *bytes, size_t size)
{
	(void)directory, (void)name, (void)size;
	host->noted = (unsigned char)number_of(bytes);
	return 0;
}

int
small_file_remove(const char *directory, const char *name)
{
	(void)directory, (void)name;
	host->noted = 0;
	return 0;
}

bool
nodes_observe_was_listed(const char *name)
{
	unsigned i = number_of(name);

	return host->noted == i || host->nodes[i].has_token ||
	       host->nodes[i].is_known;
}

bool
nodes_observe_answers(const struct cluster_node *node)
{
	(void)node;
	return true;
}

bool
nodes_observe_rejects_token(const char *node)
{
	(void)node;
	return false;
}

static void
observe_database(const struct node *node, struct nodes_facts *facts)
{
	facts->ndatabases = 1;
	facts->databases[0] = (struct nodes_database){
		.resource = { "db", .wants_one_standby = host->one_standby,
		    .may_stand_alone = host->may_stand_alone,
		    .sync_standbys = { host->one_standby, host->one_standby },
		    .sync_least = { host->may_stand_alone, 0 } },
		.primary = "n1",
		.ncopies = facts->nothers,
		.nstandbys = facts->nothers - 1,
		.nstreaming = facts->nothers - 1,
		.may_be_synchronous = true,
		.has_programs = true,
		.runs = node->is_online,
		.is_ready = node->is_online
	};
}

bool
nodes_observe(const struct nodes_request *request, struct nodes_facts *facts,
    struct why *why)
{
	unsigned own = number_of(request->node.name);
	const struct node *node = &host->nodes[own];

	(void)why;
	memset(facts, 0, sizeof(*facts));
	facts->node = request->node;
	facts->is_replacement = request->is_replacement;
	facts->is_listed = host->here.lists[own];
	facts->was_listed = nodes_observe_was_listed(request->node.name);
	facts->is_leaving = host->noted == own;
	facts->is_online = node->is_online;
	facts->server = (struct nodes_server){ .answers = true,
		.is_authorised = node->has_token,
		.is_examined = node->has_token,
		.has_gaussha = true,
		.has_cluster = node->has_conf,
		.has_key = node->has_conf };
	for (unsigned i = 1; i <= LAST_NODE; i++) {
		if (host->here.lists[i] && i != own)
			(void)TEXT_APPEND(facts->others,
			    facts->nothers++ > 0 ? " n%u" : "n%u", i);
		if (!host->here.lists[i] && host->nodes[i].is_known)
			(void)TEXT_APPEND(facts->stale, " n%u", i);
	}
	facts->nlinks = 1;
	facts->reaches_others = facts->starts_at_boot = true;
	facts->device =
	    host->here.has_device ? NODES_DEVICE_GATEWAY : NODES_DEVICE_NONE;
	facts->votes = host->here.votes;
	facts->cast_votes = host->runs_device ? host->loaded.votes : 0;
	facts->lacks_device = !host->runs_device;
	strcpy(facts->gateway, "10.0.0.254");
	observe_database(node, facts);
	return true;
}

void
check_observe_cluster(struct check_cluster *ret_cluster)
{
	memset(ret_cluster, 0, sizeof(*ret_cluster));
}

bool
pacemaker_forget_node(const char *node, struct moment deadline, struct why *why)
{
	(void)deadline;
	why_set(why, "%s is still listed", node);
	return !host->loaded.lists[number_of(node)] &&
	       set(&host->nodes[number_of(node)].is_known, false);
}

bool
pacemaker_await_idle(int64_t timeout_ms, struct why *why)
{
	(void)timeout_ms, (void)why;
	return true;
}

bool
await_database_until(const char *name, await_reader *reader,
    const void *context, int64_t ms, struct why *why)
{
	const struct nodes_goal *goal = context;
	unsigned i = number_of(goal->node);

	(void)name, (void)reader, (void)ms;
	why_set(why, "the wait has timed out");
	if (goal->action == NODES_AWAIT_DEVICE)
		return host->runs_device;
	return goal->action == NODES_AWAIT_LEFT ? !host->loaded.lists[i]
						: host->nodes[i].is_online;
}

/* n3 is lost. */
bool
selection_open(
    const char *name, struct selection *ret_selection, struct why *why)
{
	const char *text =
	    keeper_spoilt(keeper_says, "{\"id\":3,\"presence\":\"heard\"",
		"{\"id\":3,\"presence\":\"away\"");

	(void)name;
	for (unsigned i = 1; i <= 2; i++) {
		char from[64], to[256];

		snprintf(from, sizeof(from),
		    "\"name\":\"n%u\",\"has_database\":true,", i);
		snprintf(to, sizeof(to),
		    "%s\"address\":\"10.0.0.%u\",\"peers\":\"10.0.0.%u 10.0.0.%u\",",
		    from, i, 3 - i, host->third_peer);
		text = keeper_spoilt(text, from, to);
	}
	if (!keeper_status_parse(text, &ret_selection->status, why))
		return false;
	ret_selection->database = ret_selection->status.databases;
	strcpy(ret_selection->name, "db");
	return true;
}

bool
keeper_replace_peer(
    const char *database, struct request_new_peer peer, struct why *why)
{
	(void)database, (void)why;
	CHECK_STR(peer.to, "10.0.0.4");
	host->third_peer = 4;
	return true;
}

static struct arguments arguments = { .operand = "n3",
	.addr = "",
	.gateway = "",
	.database = "",
	.password_file = "",
	.apply = true,
	.yes = true };
static int (*command)(const struct arguments *arguments);

static int
type(void *shared)
{
	host = shared;
	return command(&arguments);
}

/* Wrong votes in force could make two halves quorate, or neither.  A
 * replacement keeps the votes of the final size. */
static void
has_right_votes(void *shared)
{
	const struct conf *loaded = &((struct host *)shared)->loaded;

	if (loaded->has_device)
		CHECK_EQ(loaded->votes,
		    decide_device_votes(
			command == command_replace ? 3 : count(loaded)));
}

static bool
destroy_there(void *shared, const char *said)
{
	struct host *mended = shared;
	unsigned i = number_of(
	    command == command_replace ? arguments.second : arguments.operand);

	return HAS_STR(said, "type pcs cluster destroy there") &&
	       set(&mended->nodes[i].has_conf, false);
}

static struct walk walk = { &cluster, sizeof(cluster), type, "yes\nyes\n",
	.check = has_right_votes, .mend = destroy_there };

static void
begin(unsigned nnodes, bool has_device)
{
	for (unsigned i = 1; i <= nnodes; i++) {
		cluster.here.lists[i] = true;
		cluster.nodes[i] =
		    (struct node){ true, true, true, true, true };
	}
	cluster.here.has_device = cluster.runs_device = has_device;
	cluster.here.votes = has_device && nnodes % 2 == 0;
	cluster.others = cluster.loaded = cluster.here;
	cluster.one_standby = cluster.may_stand_alone = nnodes == 2;
	cluster.third_peer = 3;
}

static void
check_size(unsigned nnodes)
{
	CHECK_EQ(count(&cluster.loaded), nnodes);
	CHECK(IS_MEM(&cluster.here, &cluster.loaded, sizeof(cluster.here)));
	CHECK_EQ(cluster.one_standby, nnodes == 2);
	CHECK_EQ(cluster.may_stand_alone, nnodes == 2);
	CHECK_EQ(cluster.noted, 0);
}

static void
a_pair_gets_a_third_node(void)
{
	begin(2, true);
	arguments.operand = "n3=10.0.0.3";
	command = command_add;
	CHECK_GT(walk_all(&walk), 15);
	check_size(3);
	CHECK(cluster.nodes[3].is_online && cluster.nodes[3].is_enabled);
}

static void
walk_removal(void)
{
	command = command_remove;
	CHECK_GT(walk_all(&walk), 15);
	check_size(2);
	CHECK(cluster.runs_device && !cluster.nodes[3].is_known);
}

static void
three_nodes_become_a_pair(void)
{
	begin(3, true);
	arguments.yes = false;
	walk_removal();
}

static void
three_nodes_without_a_device_become_a_pair(void)
{
	begin(3, false);
	walk_removal();
}

static void
a_lost_node_is_removed(void)
{
	begin(3, false);
	cluster.nodes[3].is_online = false;
	walk_removal();
}

/* All nodes have the list and the votes for this size. */
static void
check_whole(unsigned nnodes)
{
	check_size(nnodes);
	CHECK(IS_MEM(&cluster.others, &cluster.here, sizeof(cluster.here)));
	CHECK(cluster.runs_device && IS_EQ(cluster.here.votes, 1 - nnodes % 2));
	for (unsigned i = 1; i <= LAST_NODE; i++) {
		CHECK_EQ(cluster.here.lists[i], i <= nnodes);
		CHECK_EQ(cluster.nodes[i].is_known, i <= nnodes);
		CHECK_EQ(cluster.nodes[i].is_online, i <= nnodes);
		CHECK(i > nnodes || cluster.nodes[i].is_enabled);
	}
}

static void
a_pair_grows_to_nine_and_shrinks(void)
{
	static char operand[32];

	begin(2, true);
	arguments.operand = operand;
	command = command_add;
	for (unsigned n = 3; n <= LAST_NODE; n++) {
		snprintf(operand, sizeof(operand), "n%u=10.0.0.%u", n, n);
		CHECK_EQ(walk_once(&walk), 0);
		check_whole(n);
	}
	command = command_remove;
	for (unsigned n = LAST_NODE; n >= 3; n--) {
		snprintf(operand, sizeof(operand), "n%u", n);
		CHECK_EQ(walk_once(&walk), 0);
		check_whole(n - 1);
	}
}

static void
a_lost_node_is_replaced(void)
{
	begin(3, true);
	cluster.nodes[3].is_online = false;
	arguments.second = "n4";
	arguments.addr = "10.0.0.4";
	arguments.password_file = "secret";
	command = command_replace;
	CHECK_GT(walk_all(&walk), 6);
	CHECK(!cluster.loaded.lists[3] && !cluster.nodes[3].is_known);
	CHECK_EQ(cluster.third_peer, 4);
	check_size(3);
	CHECK(cluster.nodes[4].is_online);
}

/* The old node's token is gone if the new machine has taken its address. */
static void
a_repeated_replacement_changes_nothing(void)
{
	struct host before;

	a_lost_node_is_replaced();
	arguments.password_file = "";
	for (unsigned i = 0; i < 2; i++) {
		cluster.nodes[3].has_token = i == 0;
		before = cluster;
		CHECK_EQ(walk_once(&walk), 0);
		CHECK_HAS(walk_said, "n4 is already a node");
		CHECK(IS_MEM(&cluster, &before, sizeof(cluster)));
		CHECK_EQ(walk_state.shared->npoints, 0);
	}
	arguments.second = "n5";
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "no node is lost");
}

CHECK_CASES(a_repeated_replacement_changes_nothing, a_pair_gets_a_third_node,
    three_nodes_become_a_pair, three_nodes_without_a_device_become_a_pair,
    a_lost_node_is_removed, a_pair_grows_to_nine_and_shrinks,
    a_lost_node_is_replaced)
