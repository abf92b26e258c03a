/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha quorum enable and disable, interrupted at every step on a simulated
 * node of a pair. */
#include <errno.h>
#include <sys/stat.h>

#include "cli/arguments.h"
#include "cli/check/check_corosync.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/subcommand.h"
#include "gauss/files/small_file.h"
#include "lib/proc_table.h"
#include "lib/text.h"
#include "tests/unit/mocked/walk_run.h"

static struct host {
	char file[1024], backup[1024], unit[1024];
	bool runs_corosync, has_device, is_enabled, is_started;
} node = { .runs_corosync = true,
	.file = "quorum {\n    provider: corosync_votequorum\n}\nnodelist {\n"
		"    node {\n        name: n1\n    }\n"
		"    node {\n        name: n2\n    }\n}\n" },
  *host;

static struct arguments arguments = { .operand = "enable",
	.second = "",
	.gateway = "192.0.2.1",
	.relay = "",
	.off = "" };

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
	strcpy(ret_text, host->file);
	return true;
}

bool
corosync_file_replace(const char *text, struct why *why)
{
	(void)why;
	memcpy(host->backup, host->file, sizeof(host->backup));
	return TEXT_COPY(host->file, text) < (int)sizeof(host->file);
}

unsigned
corosync_sbd_timeout_s(void)
{
	return 0;
}

bool
proc_daemon_runs(const char *command, const char *user)
{
	(void)user;
	return strcmp(command, "corosync") == 0
		   ? host->runs_corosync
		   : strcmp(command, "gaussha-quorumd") == 0 &&
			 host->is_started;
}

ssize_t
small_file_read(const char *directory, const char *name, char *buf, size_t size)
{
	(void)name;
	if (host->unit[0] == '\0' ||
	    strcmp(directory, "/etc/systemd/system") != 0)
		return -ENOENT;
	return snprintf(buf, size, "%s", host->unit);
}

int
small_file_write(
    const char *directory, const char *name, const void *bytes, size_t size)
{
	(void)directory, (void)name;
	memcpy(host->unit, bytes, size);
	return 0;
}

int
small_file_remove(const char *directory, const char *name)
{
	(void)directory, (void)name;
	memset(host->unit, 0, sizeof(host->unit));
	return 0;
}

int
chmod(const char *path, mode_t mode)
{
	(void)path, (void)mode;
	return 0;
}

static bool
simulate(struct why *why)
{
	if (has("corosync-quorumtool"))
		return IS_EQ(host->has_device, false);
	if (has("corosync-cfgtool -R"))
		return set(
		    &host->has_device, strstr(host->file, "device") != NULL);
	if (has("daemon-reload") || has("corosync-qdevice"))
		return true;
	if (has("able gaussha-quorumd"))
		return set(&host->is_enabled, has(" enable ")) &&
		       walk_point(why);
	/* Corosync would wait for the vote of a device that is stopped. */
	CHECK(has(" start ") || !host->has_device);
	return set(&host->is_started, has(" start "));
}

static int
type(void *shared)
{
	host = shared;
	return command_quorum(&arguments);
}

static bool
is_done(const char *said)
{
	return strstr(said, "has no quorum device") != NULL;
}

static const struct walk walk = { &node, sizeof(node), type,
	.is_done = is_done };

static void
choose_disable(void)
{
	arguments.operand = "disable";
	arguments.gateway = "";
}

static void
the_device_is_enabled_and_disabled(void)
{
	CHECK_GT(walk_all(&walk), 8);
	CHECK(node.has_device && node.is_enabled && node.is_started);
	CHECK_LACKS(node.backup, "device");
	choose_disable();
	CHECK_GT(walk_all(&walk), 8);
	CHECK(!node.has_device && !node.is_enabled && !node.is_started);
	CHECK(IS_STR(node.unit, "") && HAS_STR(node.backup, "device"));
	CHECK_HAS(walk_said, "two_node: 1");
	CHECK_EQ(walk_once(&walk), 0);
}

static void
the_removal_of_a_cluster_gets_no_advice_for_its_quorum(void)
{
	node.runs_corosync = false;
	CHECK_EQ(walk_once(&walk), 0);
	choose_disable();
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_LACKS(walk_said, "two_node");
}

static void
declare_in_file(void)
{
	static char text[COROSYNC_CONF_MAX];

	CHECK(corosync_conf_set_single(node.file, true, text, NULL));
	CHECK_LT(TEXT_COPY(node.file, text), (int)sizeof(node.file));
}

static void
the_declaration_stays_only_with_its_gateway(void)
{
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_LACKS(node.file, "single");
	declare_in_file();
	CHECK_EQ(walk_once(&walk), 0);
	CHECK(HAS_STR(node.file, "single: yes") &&
	      !HAS_STR(walk_said, "has ended"));
	arguments.gateway = "192.0.2.2";
	CHECK_EQ(walk_once(&walk), 0);
	CHECK(!HAS_STR(node.file, "single") && HAS_STR(walk_said, "has ended"));
}

static void
the_relay_stays_off_until_the_option_turns_it_on(void)
{
	arguments.relay = "off";
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(walk_said, "--relay off");
	arguments.relay = "";
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(node.file, "relay: off");
	arguments.relay = "on";
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(node.file, "relay: on");
}

CHECK_CASES(the_declaration_stays_only_with_its_gateway,
    the_relay_stays_off_until_the_option_turns_it_on,
    the_device_is_enabled_and_disabled,
    the_removal_of_a_cluster_gets_no_advice_for_its_quorum)
