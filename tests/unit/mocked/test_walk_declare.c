/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha quorum declare, interrupted at every step on a simulated pair.  The
 * nodes run the real part of the command. */
#include "cli/admin/command_declare.h"
#include "cli/arguments.h"
#include "cli/check/check_corosync.h"
#include "cli/cluster/declaration.h"
#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "tests/unit/mocked/walk_run.h"

#define NNODES 2
#define FILE_WITH(address)                                                     \
	"nodelist {\nnode {\nring0_addr: a\n}\nnode {\nring0_addr: b\n}\n}\n"  \
	"quorum {\ndevice {\nmodel: gateway\nvotes: 1\n"                       \
	"gateway {\naddress: " address "\n}\n}\n}\n"

static struct host {
	struct node {
		char file[512];
		bool is_single, is_offline;
	} nodes[NNODES];
	bool ignores_reload;
} cluster = { .nodes = { { .file = FILE_WITH("192.0.2.1") },
		  { .file = FILE_WITH("192.0.2.1") } } },
  *host;

static unsigned here;
static bool wanted = true;

void
check_observe_corosync(struct check_corosync *ret_corosync)
{
	*ret_corosync = (struct check_corosync){ .runs = true,
		.nnodes = NNODES,
		.device_votes = 1,
		.is_single = host->nodes[here].is_single };
}

bool
settings_read(struct settings *ret_settings)
{
	return settings_of_file(host->nodes[here].file, ret_settings);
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
	(void)why;
	strcpy(ret_text, host->nodes[here].file);
	return true;
}

bool
corosync_file_replace(const char *text, struct why *why)
{
	struct node *node = &host->nodes[here];

	if (!walk_point(why))
		return false;
	memset(node->file, 0, sizeof(node->file));
	return TEXT_COPY(node->file, text) < (int)sizeof(node->file);
}

bool
remote_read(struct remote_nodes *ret_nodes)
{
	strcpy(ret_nodes->self.name, "n1");
	strcpy(ret_nodes->others[0].name, "n2");
	ret_nodes->n = ret_nodes->others[0].id = 1;
	return true;
}

static bool
serve(struct remote_node *node, const void *sent)
{
	char text[256];
	struct json reply = envelope_begin_reply(text, sizeof(text));
	bool ok;

	node->state =
	    host->nodes[node->id].is_offline ? REMOTE_OFFLINE : REMOTE_DONE;
	if (node->state != REMOTE_DONE)
		return false;
	here = node->id;
	ok = declare_node_command.serve(sent, &reply, &node->why);
	here = 0;
	envelope_end_reply(&reply, ENVELOPE_DONE, "");
	CHECK(envelope_parse_reply(
	    text, declare_node_command.data, &node->reply, NULL));
	node->data = node->reply.body;
	return ok;
}

void
remote_ask_all(struct remote_nodes *nodes,
    const struct envelope_command *command, const void *request)
{
	(void)command;
	EACH_REMOTE (node, nodes)
		node->has_succeeded = serve(node, request);
}

static bool
simulate(struct why *why)
{
	(void)why;
	for (unsigned i = 0; i < NNODES && !host->ignores_reload; i++)
		host->nodes[i].is_single =
		    strstr(host->nodes[i].file, "single: yes") != NULL;
	return has("corosync-cfgtool -R");
}

static int
type(void *shared)
{
	static const struct arguments arguments = { .operand = "declare" };

	host = shared;
	return command_declare(&arguments, wanted);
}

static struct walk walk = { &cluster, sizeof(cluster), type, .input = "yes\n" };

static void
the_gateway_is_declared_and_withdrawn(void)
{
	const struct host start = cluster;

	CHECK_GT(walk_all(&walk), 4);
	CHECK(cluster.nodes[0].is_single && cluster.nodes[1].is_single);
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_LACKS(walk_said, "Type yes");
	wanted = false;
	CHECK_GT(walk_all(&walk), 4);
	CHECK(IS_MEM(&cluster, &start, sizeof(start)));
}

static void
check_refused(const char *cause)
{
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, cause);
	CHECK_LACKS(cluster.nodes[0].file, "single");
}

static void
nothing_changes_unless_the_user_and_all_nodes_agree(void)
{
	walk.input = "no\n";
	check_refused("gateway 192.0.2.1 is a single device");
	walk.input = "yes\n";
	strcpy(cluster.nodes[1].file, FILE_WITH("192.0.2.10"));
	check_refused("on n2, the gateway is 192.0.2.10, not 192.0.2.1");
	cluster.nodes[1].is_offline = true;
	check_refused("n2 is offline");
}

static void
a_node_that_does_not_reload_is_named(void)
{
	cluster.ignores_reload = true;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "n1 has not loaded");
}

CHECK_CASES(the_gateway_is_declared_and_withdrawn,
    nothing_changes_unless_the_user_and_all_nodes_agree,
    a_node_that_does_not_reload_is_named)
