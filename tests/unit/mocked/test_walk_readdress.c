/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha readdress on real files, interrupted at every step and between a
 * write and its line in the journal. */
#include <errno.h>
#include <glib.h>

#include "cli/arguments.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/subcommand.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "lib/proc_table.h"
#include "ocf/xpath.h"
#include "tests/unit/scratch.h"
#include "tests/unit/walk.h"

#define SINGLE "   single: yes\n"

/* Each file before and after the swap of .11 and .12, and the move of .1. */
static const struct {
	const char *path, *before, *after;
} files[] = {
#define COROSYNC(a, b, gateway, single)                                        \
	"nodelist {\n node {\n  name: 10.0.0.11\n  ring0_addr: " a "\n"        \
	"  ring1_addr:fd00::" b "\n }\n}\nquorum {\n device {\n  gateway {\n"  \
	"   address: " gateway "\n" single "  }\n }\n}\n"
	{ COROSYNC_FILE, COROSYNC("10.0.0.11", "11", "10.0.0.1", SINGLE),
	    COROSYNC("10.0.0.12", "21", "10.0.0.254", "") },
#define CONF(a, b)                                                             \
	"replconninfo1 = 'localhost=" a " remotehost=" b "' # 10.0.0.11\n"     \
	"include 'more.conf'\ninclude './more.conf'\n"                         \
	"include_if_exists 'none.conf'\nlog_directory = '/log/10.0.0.11'"
	{ "/data/postgresql.conf", CONF("10.0.0.11", "10.0.0.12"),
	    CONF("10.0.0.12", "10.0.0.11") },
	{ "/data/more.conf", "LISTEN_ADDRESSES='10.0.0.11,10.0.0.111'\r\n",
	    "LISTEN_ADDRESSES='10.0.0.12,10.0.0.111'\r\n" },
#define HBA(a, b)                                                              \
	"host all omm " a "/32 trust\nhost all omm " b "/128 trust\n"          \
	"host all all 10.0.0.1/25 sha256\n"
	{ "/data/pg_hba.conf", HBA("10.0.0.12", "FD00:0::11"),
	    HBA("10.0.0.11", "fd00::21") },
	{ "/pay/postgresql.conf", "local_bind_address = '10.0.0.11'\n",
	    "local_bind_address = '10.0.0.12'\n" },
	{ "/var/lib/gaussha/db.pg_hba.conf",
	    "host all omm 10.0.0.12/32 trust\n",
	    "host all omm 10.0.0.11/32 trust\n" },
	{ "/var/lib/gaussha/node-addresses", "10.0.0.11 10.0.0.11 10.0.0.12 ",
	    "10.0.0.12 10.0.0.12 10.0.0.11 " },
	{ "/var/lib/pcsd/known-hosts",
	    "\"10.0.0.11\": {\n \"addr\": \"10.0.0.11\",\n",
	    "\"10.0.0.11\": {\n \"addr\": \"10.0.0.12\",\n" },
	{ "/etc/firewalld/ipsets/gaussha-nodes6.xml",
	    "  <entry>fd00::11</entry>\n", "  <entry>fd00::21</entry>\n" },
};

static struct scratch scratch;
static struct arguments arguments;
static const char *daemon_name = "";

/* The files are the rest of the host. */
static struct host {
	bool has_begun, has_stopped, has_reloaded;
} node, *host;

static const char *
real_path(const char *directory, const char *name)
{
	static char path[PATH_MAX];
	const char *given = PATH_OF("%s/%s", directory, name);

	snprintf(path, sizeof(path), "%s%s",
	    strstr(given, scratch.root) == NULL ? scratch.root : "", given);
	return path;
}

ssize_t
small_file_read(const char *directory, const char *name, char *buf, size_t size)
{
	return file_read(real_path(directory, name), buf, size);
}

int
small_file_write(
    const char *directory, const char *name, const void *bytes, size_t size)
{
	struct why why;

	CHECK(host->has_stopped);
	CHECK_EQ(strlen(bytes), size);
	scratch_write(&scratch, real_path(directory, name), bytes);
	if (strcmp(name, "readdress") == 0 || walk_point(&why))
		return 0;
	/* The command prints only the errno. */
	fputs(why.text, stderr);
	return -EIO;
}

bool
corosync_file_lock(struct why *why)
{
	(void)why;
	return true;
}

bool
corosync_file_replace(const char *text, struct why *why)
{
	scratch_write(&scratch, real_path("", COROSYNC_FILE), text);
	return walk_point(why);
}

bool
tool_run(const char *const argv[], struct run *run_it, struct why *why)
{
	(void)run_it, (void)why;
	host->has_stopped |= strcmp(argv[1], "stop") == 0;
	host->has_reloaded |= strcmp(argv[1], "--reload") == 0;
	return true;
}

bool
proc_daemon_runs(const char *command, const char *user)
{
	(void)user;
	return strcmp(command, daemon_name) == 0;
}

#define RESOURCE(id, type, name, value)                                        \
	"<primitive id='" id "' class='ocf' provider='gaussha' type='" type    \
	"'><instance_attributes><nvpair name='" name "' value='" value         \
	"'/></instance_attributes></primitive>"

char *
pacemaker_read_stored(void)
{
	return g_strconcat("<cib><configuration><resources>",
	    RESOURCE("db", "opengauss", "datadir", "/data"),
	    RESOURCE("pay", "opengauss", "datadir", "/pay"),
	    RESOURCE("vip", "vip", "ip", "10.0.0.100"),
	    "</resources></configuration></cib>", NULL);
}

bool
cib_open_instance(const struct cib_database *database,
    struct instance *ret_instance, struct why *ret_problem)
{
	(void)ret_problem;
	*ret_instance = scratch_instance(&scratch);
	snprintf(ret_instance->datadir, PATH_MAX, "%s%s", scratch.root,
	    database->datadir);
	return true;
}

static bool
has_files(bool is_after)
{
	char text[1024] = "";
	bool ok = true;

	for (size_t i = 0; ok && i < G_N_ELEMENTS(files); i++) {
		(void)small_file_read("", files[i].path, text, sizeof(text));
		ok = IS_STR(text, is_after ? files[i].after : files[i].before);
	}
	return ok;
}

static bool
is_same(const void *a, const void *b)
{
	return has_files(true) && IS_MEM(a, b, sizeof(node));
}

static int
type(void *state)
{
	host = state;
	for (size_t i = 0; !host->has_begun && i < G_N_ELEMENTS(files); i++) {
		g_autofree char *directory =
		    g_path_get_dirname(real_path("", files[i].path));

		CHECK_EQ(g_mkdir_with_parents(directory, 0755), 0);
		CHECK_EQ(chown(directory, scratch.uid, scratch.gid), 0);
		scratch_write(
		    &scratch, real_path("", files[i].path), files[i].before);
		(void)unlink(real_path("/var/lib/gaussha", "readdress"));
	}
	host->has_begun = true;
	return command_readdress(&arguments);
}

static const struct walk walk = { &node, sizeof(node), type,
	.is_same = is_same };

#define CHANGE                                                                 \
	"10.0.0.11=10.0.0.12 10.0.0.12=10.0.0.11 10.0.0.1=10.0.0.254 "         \
	"fd00::11=fd00::21"

static void
set_pairs(const char *pairs)
{
	static char words[256];

	arguments.noperands = 0;
	strcpy(words, pairs);
	for (char *at = strtok(words, " "); at != NULL; at = strtok(NULL, " "))
		arguments.operands[arguments.noperands++] = at;
}

static int
run_with(const char *pairs)
{
	set_pairs(pairs);
	return walk_once(&walk);
}

static void
begin(void)
{
	/* Loads libxml2 once for all attempts. */
	CHECK(xpath_close(xpath_parse("<cib/>")));
	scratch = scratch_make();
	node = (struct host){ 0 };
	arguments = (struct arguments){ .apply = true, .yes = true };
	daemon_name = "";
	set_pairs(CHANGE);
}

static void
a_swap_is_made_once_wherever_it_is_interrupted(void)
{
	begin();
	CHECK_GT(walk_all(&walk), 2 * G_N_ELEMENTS(files));
	CHECK(has_files(true) && node.has_reloaded);
	CHECK_HAS(walk_said, "postgresql.conf:5 has 10.0.0.11, which becomes");
	CHECK_HAS(walk_said,
	    "pg_hba.conf:3 is a rule for the network of 10.0.0.1, but not of 10.0.0.254");
	CHECK_HAS(walk_said, "gaussha quorum declare single");
	scratch_drop(&scratch);
}

static void
only_undo_swaps_the_addresses_back(void)
{
	char once[1024], text[1024];

	begin();
	arguments.undo = true;
	CHECK_EQ(run_with("10.0.0.11=10.0.0.12 10.0.0.12=10.0.0.11"), 1);
	CHECK_HAS(walk_said, "--undo needs the pairs of the last change");
	for (unsigned i = 0; i < 4; i++) {
		arguments.undo = i >= 2;
		CHECK_EQ(
		    run_with(i % 2 == 0
				 ? "10.0.0.11=10.0.0.12 10.0.0.12=10.0.0.11"
				 : "10.0.0.12=10.0.0.11 10.0.0.11=10.0.0.12"),
		    0);
		CHECK_GT(small_file_read("", COROSYNC_FILE,
			     i % 2 == 0 ? once : text, sizeof(text)),
		    0);
		CHECK_HAS(once, i < 2 ? "addr: 10.0.0.12" : "addr: 10.0.0.11");
		CHECK_HAS(once, SINGLE);
		CHECK(i % 2 == 0 || IS_STR(text, once));
	}
	CHECK(has_files(false));
	scratch_drop(&scratch);
}

static void
a_chain_moves_each_address_once(void)
{
	char text[1024];

	begin();
	for (unsigned i = 0; i < 2; i++)
		CHECK_EQ(
		    run_with("10.0.0.11=10.0.0.12 10.0.0.12=10.0.0.13"), 0);
	CHECK_HAS(walk_said, "already been made");
	CHECK_GT(small_file_read("", files[1].path, text, sizeof(text)), 0);
	CHECK_HAS(text, "localhost=10.0.0.12 remotehost=10.0.0.13");
	scratch_drop(&scratch);
}

static void
an_unfinished_change_admits_no_other(void)
{
	begin();
	CHECK_EQ(walk_attempt(&walk, WALK_POWER_CUT, 3), 128 + SIGKILL);
	CHECK_EQ(run_with("10.0.0.111=10.0.0.112"), 1);
	CHECK_HAS(
	    walk_said, "first run gaussha readdress 10.0.0.1=10.0.0.254 ");
	scratch_drop(&scratch);
}

static void
a_refusal_or_a_plan_changes_nothing(void)
{
	static const char *const refused[][2] = {
		{ "10.0.0.11", "is not OLD=NEW" },
		{ "10.0.0.11=n1", "is not OLD=NEW" },
		{ "10.0.0.11=10.0.1.11/24", "is not OLD=NEW" },
		{ "10.0.0.11=127.0.0.1", "is not OLD=NEW" },
		{ "10.0.0.11=fd00::5", "both be IPv4" },
		{ "fd00::11=FD00:0::11", "must differ" },
		{ "10.0.0.11=10.0.1.1 10.0.0.11=10.0.1.2", "an earlier pair" },
		{ "10.0.0.11=10.0.1.1 10.0.0.12=10.0.1.1", "an earlier pair" },
		{ "10.0.0.2=10.0.1.2", "does not have the address 10.0.0.2" },
		{ "10.0.0.11=10.0.0.12", "already uses 10.0.0.12" },
		{ "10.0.0.11=10.0.0.1", "already uses 10.0.0.1," },
		{ "10.0.0.11=10.0.0.100", "already uses 10.0.0.100" },
		{ CHANGE, "Corosync runs on this node" },
	};

	begin();
	daemon_name = "corosync";
	for (size_t i = 0; i < G_N_ELEMENTS(refused); i++) {
		CHECK_GT(run_with(refused[i][0]), 0);
		CHECK_HAS(walk_said, refused[i][1]);
	}
	arguments.apply = false;
	CHECK_EQ(run_with("10.0.0.100=10.0.1.100 10.0.0.111=10.0.1.111"), 0);
	CHECK_HAS(walk_said, "more.conf");
	CHECK_HAS(walk_said, "parameter ip of the resource vip has 10.0.0.100");
	CHECK(has_files(false) && !node.has_stopped);
	scratch_drop(&scratch);
}

CHECK_CASES(a_swap_is_made_once_wherever_it_is_interrupted,
    only_undo_swaps_the_addresses_back, a_chain_moves_each_address_once,
    an_unfinished_change_admits_no_other, a_refusal_or_a_plan_changes_nothing)
