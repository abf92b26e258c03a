/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha upgrade --archive runs its real shell scripts on real files, and is
 * interrupted at each program of them that writes. */
#include <fcntl.h>

#include "cli/arguments.h"
#include "cli/check/fitness.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/selection.h"
#include "cli/setup/archive.h"
#include "cli/subcommand.h"
#include "gauss/sessions/session.h"
#include "gauss/upgrade.h"
#include "lib/run.h"
#include "lib/text.h"
#include "tests/unit/scratch.h"
#include "tests/unit/walk.h"

#define INNER "openGauss-Lite.bin"
#define STORE "home/" UPGRADE_STORE

/* A file with this time is on the disk.  A power cut empties all others. */
#define SYNCED "@1"

/*
 * Precedes each script.  The program at step number $strike does half of its
 * work, and then runs $end.  A tar that only feeds a pipe is no step, because
 * it runs at the same time as its reader.
 */
static const char steps[] =
    "goes() { read n <$count; echo $((n + 1)) >$count; [ $n != $strike ]; }\n"
    "end() { eval \"$end\"; return 1; }\n"
    "for program in mkdir mv chmod touch; do eval \"$program() {\n"
    "if goes; then command $program \\\"\\$@\\\"; else end; fi; }\"; done\n"
    "tar() { case $* in *-xOf*) command tar \"$@\"; return; esac\n"
    "if goes; then command tar \"$@\"\n"
    "else command tar \"$@\" --exclude=gaussdb --exclude='*.sql'; end; fi; }\n"
    "rm() { if goes; then command rm \"$@\"\n"
    "else command rm -rf \"$2/new/bin\"; end; fi; }\n"
    "cp() { if goes; then command cp \"$@\" --no-preserve=timestamps\n"
    "else [ $# = 2 ] || : >\"$3\"; end; fi; }\n"
    "sync() { if ! goes; then end; elif [ $1 = -f ]; then\n"
    "find . -type f -exec touch -d " SYNCED " {} +; fi; }\n";

static struct scratch scratch;
static struct cib_database resource;
static struct arguments arguments = { .operand = "", .sha256 = "", .from = "" };

/* The files are the host.  Each walk begins with a copy of "start". */
static struct host {
	bool has_begun;
} node;

static bool
shell(const char *script)
{
	char command[2048];

	snprintf(command, sizeof(command), "set -e; cd %s; %s", scratch.root,
	    script);
	return system(command) == 0;
}

bool
run(struct run *tool, struct why *why)
{
	static char script[8192];
	const char *argv[8];
	char path[PATH_MAX], count[16] = "";
	bool ok, has_failed = false;
	int fd;

	snprintf(path, sizeof(path), "%s/count", scratch.datadir);
	scratch_write(&scratch, path, "0\n");
	snprintf(script, sizeof(script), "count=%s strike=%d end='%s'\n%s%s",
	    path,
	    walk_state.way == WALK_NONE
		? -1
		: (int)walk_state.point - (int)walk_state.shared->npoints,
	    walk_state.way == WALK_FAILURE ? ":" : "kill -s KILL -- -$$", steps,
	    tool->argv[2]);
	memcpy(argv, tool->argv, sizeof(argv));
	argv[2] = script;
	tool->argv = argv;
	ok = run_all(tool, 1, why) && tool->exit_status == 0;
	fd = open(path, O_RDONLY | O_CLOEXEC);
	CHECK_GT(read(fd, count, sizeof(count) - 1), 0);
	close(fd);
	for (long n = strtol(count, NULL, 10); n > 0; n--)
		has_failed |= !walk_point(why);
	CHECK_EQ(ok, !has_failed);
	tool->argv = NULL;
	return ok;
}

bool
selection_open(
    const char *name, struct selection *ret_selection, struct why *why)
{
	static const struct status_database database = { .name = "db" };

	(void)name, (void)why;
	*ret_selection = (struct selection){ .database = &database };
	return true;
}

const struct cib_database *
cib_query_database(const char *name, struct cib *cib, struct why *why)
{
	(void)name, (void)cib, (void)why;
	return &resource;
}

bool
cib_open_instance(const struct cib_database *database,
    struct instance *ret_instance, struct why *ret_problem)
{
	(void)database, (void)ret_problem;
	*ret_instance = scratch_instance(&scratch);
	return true;
}

struct session *
session_open(const struct instance *instance, struct moment deadline,
    enum session_failure *ret_failure, struct why *why)
{
	(void)instance, (void)deadline, (void)ret_failure, (void)why;
	return NULL;
}

/* The real one only reads, and needs root. */
bool
archive_check(const char *path, const char *sha256, const char *directory,
    struct archive *ret_archive, struct why *why)
{
	char whole[PATH_MAX];

	(void)sha256, (void)directory, (void)why;
	snprintf(whole, sizeof(whole), "%s/%s", scratch.root, path);
	*ret_archive =
	    (struct archive){ .fd = open(whole, O_RDONLY | O_CLOEXEC),
		    .unzip = "",
		    .inner = INNER,
		    .inner_is_gzip = true,
		    .has_scripts = true };
	return IS_GE(ret_archive->fd, 0);
}

bool
fitness_try_start(
    const char *owner, const char *gausshome, struct trial_start *ret_trial)
{
	(void)owner, (void)gausshome, (void)ret_trial;
	return true;
}

/* A store that has its version.cfg counts as ready, so it must be whole. */
static int
type(void *shared)
{
	struct host *host = shared;

	if (!host->has_begun)
		CHECK(shell("rm -rf home; cp -a start home"));
	else
		CHECK(shell("[ ! -e " STORE "/version.cfg ] ||"
			    " diff -r " STORE " start/" UPGRADE_STORE
			    " >/dev/null 2>&1 ||"
			    " diff -r " STORE " end/" UPGRADE_STORE));
	host->has_begun = true;
	return command_upgrade(&arguments);
}

static void
boot(void *shared)
{
	(void)shared;
	CHECK(shell(
	    "find home -type f -newermt " SYNCED " -exec truncate -s 0 {} +"));
}

static bool
is_done(const char *said)
{
	return strstr(said, "an upgrade has begun with the archive") != NULL;
}

static bool
is_same(const void *shared, const void *expected)
{
	(void)shared, (void)expected;
	return shell("diff -r home end");
}

static const struct walk walk = { &node, sizeof(node), type, .boot = boot,
	.is_done = is_done, .is_same = is_same };

/* Unpacks the archive, and keeps the result under this name. */
static void
unpack(const char *archive, const char *name)
{
	char script[128];

	arguments.archive = archive;
	CHECK_EQ(walk_once(&walk), 0);
	snprintf(
	    script, sizeof(script), "rm -rf %s; cp -a home %s", name, name);
	CHECK(shell(script));
	node.has_begun = false;
}

static void
set_up(void)
{
	scratch = scratch_make();
	scratch_program(&scratch, "gaussdb", "5.0.0\n");
	scratch_program(&scratch, "server.key.rand", "of the site\n");
	CHECK(shell(
	    "pack() { mkdir -p $1/bin $1/upgrade_sql/upgrade_catalog_maindb\n"
	    "printf 'openGauss-%s\\n%s\\n' $1 $2 >$1/version.cfg; cd $1\n"
	    "for file in bin/gaussdb bin/gs_ctl"
	    " upgrade_sql/upgrade_catalog_maindb/$2.sql; do echo $1 >$file; done\n"
	    "tar -czf " INNER " bin; tar -czf " ARCHIVE_SCRIPTS " upgrade_sql\n"
	    "tar -cf ../$1.tar version.cfg " INNER " " ARCHIVE_SCRIPTS
	    "; cd ..; }\n"
	    "pack 5.0.0 92.848; pack 5.0.3 92.862; pack 6.0.2 92.974\n"
	    "cp 5.0.0/version.cfg home; chown --reference=home home/version.cfg\n"
	    "find home -type f -exec touch -d " SYNCED
	    " {} +; cp -a home start"));
}

static void
tear_down(void)
{
	scratch_drop(&scratch);
}

static void
an_archive_replaces_an_earlier_one(void)
{
	unpack("5.0.3.tar", "start");
	unpack("6.0.2.tar", "end");
	CHECK_GT(walk_all(&walk), 12);
	CHECK_HAS(walk_said, "openGauss 6.0.2 is ready on this node");
	CHECK(shell("diff -r 6.0.2/bin " STORE "/new/bin\n"
		    "diff -r 6.0.2/upgrade_sql " STORE "/upgrade_sql\n"
		    "diff -r start/bin home/bin; [ ! -e " STORE ".tmp ]"));
}

static void
a_node_that_gets_the_archive_late_gets_the_files_of_the_site(void)
{
	resource.upgrade =
	    (struct upgrade_state){ 92848, 92974, UPGRADE_PREPARING };
	unpack("6.0.2.tar", "end");
	CHECK_GT(walk_all(&walk), 16);
	CHECK(shell(
	    "cmp start/bin/server.key.rand " STORE "/new/bin/server.key.rand\n"
	    "cmp 6.0.2/bin/gaussdb " STORE "/new/bin/gaussdb"));
}

CHECK_CASES_WITH(set_up, tear_down, an_archive_replaces_an_earlier_one,
    a_node_that_gets_the_archive_late_gets_the_files_of_the_site)
