/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha survive, interrupted at every step in a simulated cluster of five. */
#include <errno.h>

#include "cli/admin/fence_devices.h"
#include "cli/admin/primary_move.h"
#include "cli/arguments.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/inquiry.h"
#include "cli/subcommand.h"
#include "cli/tool.h"
#include "cpg/corosync_conf.h"
#include "gauss/files/small_file.h"
#include "ocf/pacemaker.h"
#include "tests/unit/mocked/walk_run.h"

#define NNODES 5

/* The first nleft nodes remain. */
static struct host {
	unsigned nleft, nlisted,
	    nrunning;          /* in corosync.conf, and in Corosync */
	bool is_known[NNODES]; /* to Pacemaker */
	bool needs_no_standby, is_started, has_primary;
	char note[64];
} cluster, *host;

static bool
has_quorum(const struct host *on)
{
	return 2 * on->nleft > on->nrunning;
}

bool
inquiry_status(
    const char *database, struct keeper_status *ret_status, struct why *why)
{
	char text[2048] = "";

	(void)database;
	(void)TEXT_APPEND(text,
	    "{\"databases\":[{\"name\":\"db\",\"view\":{\"active\":%s},\"nodes\":[",
	    has_quorum(host) ? "true" : "false");
	for (unsigned i = 0; host->is_started && i < host->nleft; i++)
		(void)TEXT_APPEND(text,
		    "%s{\"id\":%u,\"name\":\"n%u\",\"presence\":\"heard\",\"running\":true,\"answered\":true,\"lsn\":\"0/%u\",\"role\":\"%s\",\"objection\":\"n5 may have more\"}",
		    i > 0 ? "," : "", i + 1, i + 1, i + 1,
		    host->has_primary && i + 1 == host->nleft ? "Primary"
							      : "Standby");
	(void)TEXT_APPEND(text, "]}]}");
	return keeper_status_parse(text, ret_status, why);
}

/* The last node that remains has the most WAL. */
bool
primary_move_run(const struct selection *selection, enum request_kind kind,
    const char *node, const char *what, unsigned timeout_s, struct why *why)
{
	(void)selection, (void)what, (void)timeout_s, (void)why;
	return IS_EQ(kind, REQUEST_FORCE) &&
	       IS_EQ(node[1] - '0', host->nleft) && make(&host->has_primary);
}

bool
corosync_file_read(char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	(void)why;
	strcpy(ret_text,
	    "quorum {\nprovider: corosync_votequorum\n}\nnodelist {\n");
	for (unsigned i = 1; i <= host->nlisted; i++)
		(void)text_append(ret_text, COROSYNC_CONF_MAX,
		    "node {\nname: n%u\nnodeid: %u\nring0_addr: 192.0.2.%u\n}\n",
		    i, i, i);
	return text_append(ret_text, COROSYNC_CONF_MAX, "}\n");
}

bool
settings_read(struct settings *ret_settings)
{
	static char text[COROSYNC_CONF_MAX];

	return corosync_file_read(text, NULL) &&
	       settings_of_file(text, ret_settings);
}

bool
corosync_file_replace(const char *text, struct why *why)
{
	(void)why;
	host->nlisted = corosync_conf_count_nodes(text);
	return true;
}

bool
corosync_file_lock(struct why *why)
{
	(void)why;
	return true;
}

ssize_t
small_file_read(const char *directory, const char *name, char *buf, size_t size)
{
	(void)directory, (void)name;
	return host->note[0] == '\0' ? -ENOENT
				     : snprintf(buf, size, "%s", host->note);
}

int
small_file_write(
    const char *directory, const char *name, const void *bytes, size_t size)
{
	(void)small_file_remove(directory, name);
	memcpy(host->note, bytes, size);
	return 0;
}

int
small_file_remove(const char *directory, const char *name)
{
	(void)directory, (void)name;
	memset(host->note, 0, sizeof(host->note));
	return 0;
}

const struct cib_database *
cib_query_database(const char *name, struct cib *cib, struct why *why)
{
	(void)name, (void)cib, (void)why;
	return NULL;
}

bool
fence_devices_report_on(
    const char *const nodes[], unsigned nnodes, struct why *ret_why)
{
	(void)nodes, (void)nnodes, (void)ret_why;
	return false;
}

/* No ping is answered. */
bool
run_all(struct run *runs, size_t nruns, struct why *why)
{
	(void)why;
	for (size_t i = 0; i < nruns; i++)
		runs[i].exit_status = 1;
	return false;
}

bool
pacemaker_forget_node(const char *name, struct moment deadline, struct why *why)
{
	(void)deadline;
	return walk_point(why) && has_quorum(host) &&
	       set(&host->is_known[name[1] - '1'], false);
}

bool
tool_run(const char *const argv[], struct run *tool, struct why *why)
{
	(void)why;
	tool->output[0] = '\0';
	for (unsigned i = 0; i < host->nrunning; i++)
		(void)TEXT_APPEND(tool->output,
		    "nodelist.node.%u.name (str) = n%u\nnodelist.node.%u.nodeid (u32) = %u\nruntime.members.%u.status (str) = %s\n",
		    i, i + 1, i, i + 1, i + 1,
		    i < host->nleft ? "joined" : "left");
	return IS_STR(argv[0], "corosync-cmapctl");
}

static bool
simulate(struct why *why)
{
	if (has("sync_least=0"))
		return set(&host->needs_no_standby, true);
	if (has("pcs cluster node remove")) {
		if (host->nlisted == host->nleft)
			return false;
		host->nlisted = host->nleft;
		if (!walk_point(why))
			return false;
	} else if (!has("corosync-cfgtool -R") && !has("reload corosync")) {
		return has("crm_node --force --remove") || has("sync corosync");
	}
	host->nrunning = host->nlisted;
	return true;
}

static int
type(void *shared)
{
	host = shared;
	return command_survive(
	    &(struct arguments){ .operand = "", .timeout_s = 60 });
}

static void
tick(void *shared)
{
	struct host *on = shared;

	on->is_started = has_quorum(on);
}

static void
boot(void *shared)
{
	struct host *on = shared;

	on->nrunning = on->nlisted;
	on->is_started = on->has_primary;
}

/* After a boot a single node would be promoted, and wait for a standby. */
static void
check(void *shared)
{
	const struct host *on = shared;

	CHECK(on->nlisted > 1 || on->needs_no_standby);
}

static bool
is_done(const char *said)
{
	return strstr(said, "no node is lost") != NULL;
}

static void
walk_with(unsigned nleft)
{
	const struct walk walk = { &cluster, sizeof(cluster), type, "yes\n",
		boot, tick, check, .is_done = is_done };

	cluster = (struct host){ .nleft = nleft,
		.nlisted = NNODES,
		.nrunning = NNODES,
		.is_known = { true, true, true, true, true } };
	CHECK_GT(walk_all(&walk), 12);
	CHECK(IS_EQ(cluster.nrunning, nleft) && cluster.has_primary);
	CHECK_EQ(cluster.needs_no_standby, nleft == 1);
	CHECK_STR(cluster.note, "");
	for (unsigned i = 0; i < NNODES; i++)
		CHECK_EQ(cluster.is_known[i], i < nleft);
}

static void
one_node_survives(void)
{
	walk_with(1);
}

static void
two_nodes_survive(void)
{
	walk_with(2);
}

CHECK_CASES(one_node_survives, two_nodes_survive)
