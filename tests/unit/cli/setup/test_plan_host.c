/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan_host.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/xattr.h>

#include "tests/unit/check.h"

static char root[] = "/tmp/test-selinux.XXXXXX";

static void
in_root(const char *command)
{
	char line[512];

	snprintf(line, sizeof(line), "cd %s && %s", root, command);
	CHECK_EQ(system(line), 0);
}

static void
only_a_policy_without_unconfined_confines_the_daemons(void)
{
	static const char label[] = "system_u:object_r:cluster_exec_t:s0";
	char path[64];

	CHECK(mkdtemp(root) != NULL);
	CHECK(!host_selinux_confines_daemons(root));
	in_root("mkdir -p sys/fs/selinux && echo 1 >sys/fs/selinux/enforce");
	CHECK(!host_selinux_confines_daemons(root));
	in_root("mkdir -p var/lib/selinux/targeted/active/modules/100");
	CHECK(host_selinux_confines_daemons(root));
	in_root("mkdir var/lib/selinux/targeted/active/modules/100/unconfined");
	CHECK(!host_selinux_confines_daemons(root));
	in_root("cd var/lib/selinux/targeted/active/modules && "
		"mkdir disabled && touch disabled/unconfined");
	CHECK(host_selinux_confines_daemons(root));
	in_root("mkdir -p usr/sbin && touch usr/sbin/gausshad");
	CHECK(host_selinux_confines_daemons(root));
	snprintf(path, sizeof(path), "%s/usr/sbin/gausshad", root);
	/* No label helps.  Only root may be able to set one. */
	(void)setxattr(path, "security.selinux", label, sizeof(label), 0);
	CHECK(host_selinux_confines_daemons(root));
	in_root("rm usr/sbin/gausshad && echo 0 >sys/fs/selinux/enforce");
	CHECK(!host_selinux_confines_daemons(root));
	in_root("rm -r sys usr var && rmdir $PWD");
}

#define NODE(name, id, address)                                                \
	" node {\n  name: " name "\n  nodeid: " id "\n  ring0_addr: " address  \
	"\n }\n"
#define CONF(nodes)                                                            \
	"totem {\n version: 2\n cluster_name: debian\n}\n"                     \
	"nodelist {\n" nodes "}\n"

static void
only_one_node_with_a_loopback_address_is_the_example(void)
{
	CHECK(host_is_debian_example(CONF(NODE("node1", "1", "127.0.0.1"))));
	CHECK(!host_is_debian_example(CONF(NODE("n1", "1", "10.0.0.11"))));
	CHECK(!host_is_debian_example(
	    CONF(NODE("n1", "1", "127.0.0.1") NODE("n2", "2", "10.0.0.12"))));
	CHECK(!host_is_debian_example(""));
	CHECK(!host_is_debian_example("nodelist {"));
}

CHECK_CASES(only_a_policy_without_unconfined_confines_the_daemons,
    only_one_node_with_a_loopback_address_is_the_example)
