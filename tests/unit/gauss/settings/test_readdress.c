/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/readdress.h"

#include <limits.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/replconninfo.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct instance instance;
static struct why why;

#define LINE(number, host, more)                                               \
	"replconninfo" number " = 'localhost=10.0.0.1 localport=15401 "        \
	"localheartbeatport=15405 localservice=15404 remotehost=" host         \
	" remoteport=15401 remoteheartbeatport=15405 remoteservice=15404" more \
	"'\n"

/* Returns the remote hosts of replconninfo1 to 8, "" for an unused one. No
 * server runs, so that the reload fails. */
static const char *
hosts_after(const struct scratch *scratch, const char *from, const char *to)
{
	static char hosts[512];
	struct peer_address peers[PEERS_MAX];
	unsigned npeers = 0;
	size_t n = 0;

	CHECK_EQ(instance_open(scratch->datadir, scratch->gausshome, 15400, 0,
		     &instance, &why),
	    OCF_SUCCESS);
	CHECK(!readdress(
	    &instance, from, to, moment_after(moment_now(), 1000), &why));
	CHECK(replconninfo_read(&instance, peers, &npeers, &why));
	hosts[0] = '\0';
	for (unsigned i = 0; i < npeers; i++)
		n += (size_t)snprintf(hosts + n, sizeof(hosts) - n, "%s%s ",
		    peers[i].host, peers[i].cascade ? "(cascade)" : "");
	return hosts;
}

static void
a_new_node_is_added_once(void)
{
	struct scratch scratch = scratch_make();

	scratch_file(&scratch, "pg_hba.conf", "local all all trust\n");
	scratch_file(&scratch, "postgresql.conf",
	    LINE("1", "10.0.0.2", " iscascade=true"));
	for (unsigned i = 0; i < 2; i++)
		CHECK_STR(hosts_after(&scratch, "", "10.0.0.3"),
		    "10.0.0.2(cascade) 10.0.0.3 ");
	scratch_drop(&scratch);
}

static void
a_removed_node_leaves_replconninfo1_in_use(void)
{
	struct scratch scratch = scratch_make();

	scratch_file(&scratch, "pg_hba.conf", "local all all trust\n");
	scratch_file(&scratch, "postgresql.conf",
	    LINE("1", "10.0.0.2", "") LINE("2", "10.0.0.3", "")
		LINE("3", "10.0.0.4", ""));
	CHECK_STR(hosts_after(&scratch, "10.0.0.2", ""), "10.0.0.4 10.0.0.3 ");
	CHECK_STR(hosts_after(&scratch, "10.0.0.3", ""), "10.0.0.4 ");
	CHECK_STR(hosts_after(&scratch, "10.0.0.4", ""), "10.0.0.4 ");
	CHECK_STR(hosts_after(&scratch, "10.0.0.9", ""), "10.0.0.4 ");
	scratch_drop(&scratch);
}

static void
a_mark_is_appended_and_cut_off_and_not_copied(void)
{
	struct scratch scratch = scratch_make();
	struct conf_setting first = { .name = "replconninfo1" };
	struct moment deadline = moment_after(moment_now(), 5000);
	char before[CONF_VALUE_MAX];

	scratch_file(&scratch, "pg_hba.conf", "local all all trust\n");
	scratch_file(&scratch, "postgresql.conf", LINE("1", "10.0.0.2", ""));
	CHECK_STR(hosts_after(&scratch, "", "10.0.0.2"), "10.0.0.2 ");
	CHECK(conf_file_read(&instance, "postgresql.conf", &first, 1, &why));
	strcpy(before, first.value);
	(void)readdress_mark_cascade(
	    &instance, "10.0.0.2", true, deadline, &why);
	CHECK(conf_file_read(&instance, "postgresql.conf", &first, 1, &why));
	CHECK_STR(first.value + strlen(before),
	    " iscascade=true iscrossregion=false");
	CHECK_STR(hosts_after(&scratch, "", "10.0.0.3"),
	    "10.0.0.2(cascade) 10.0.0.3 ");
	(void)readdress_mark_cascade(
	    &instance, "10.0.0.2", false, deadline, &why);
	CHECK(conf_file_read(&instance, "postgresql.conf", &first, 1, &why));
	CHECK_STR(first.value, before);
	scratch_drop(&scratch);
}

static void
a_linked_file_of_rules_stays_a_link(void)
{
	struct scratch scratch = scratch_make();
	char link[PATH_MAX + 16], rules[256];

	scratch_file(&scratch, "site.conf", "local all all trust\n");
	scratch_file(&scratch, "postgresql.conf", LINE("1", "10.0.0.2", ""));
	snprintf(link, sizeof(link), "%s/pg_hba.conf", scratch.datadir);
	CHECK_EQ(symlink("site.conf", link), 0);
	CHECK_STR(hosts_after(&scratch, "", "10.0.0.3"), "10.0.0.2 10.0.0.3 ");
	CHECK_GT(
	    owner_file_read(&instance, "site.conf", rules, sizeof(rules)), 0);
	CHECK_HAS(rules, "10.0.0.3/32 trust");
	scratch_drop(&scratch);
}

CHECK_CASES(a_linked_file_of_rules_stays_a_link,
    a_mark_is_appended_and_cut_off_and_not_copied, a_new_node_is_added_once,
    a_removed_node_leaves_replconninfo1_in_use)
