/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/replconninfo.h"

#include "gauss/instance.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define CANONICAL                                                              \
	"localhost=10.0.0.1 localport=15401 localheartbeatport=15405 "         \
	"localservice=15404 remotehost=10.0.0.2 remoteport=15421 "             \
	"remoteheartbeatport=15425 remoteservice=15424"

static void
the_canonical_value_names_both_ends(void)
{
	struct peer_address peer;
	struct why why = { "" };

	CHECK(replconninfo_parse(CANONICAL, &peer, &why));
	CHECK(IS_STR(peer.host, "10.0.0.2") && IS_EQ(peer.port, 15421));
	CHECK_STR(peer.local_host, "10.0.0.1");
	CHECK(IS_EQ(peer.local_port, 15401) && !peer.cascade);
	CHECK(!peer.has_more_channels);
}

static void
blanks_order_and_a_second_channel_do_not_matter(void)
{
	struct peer_address peer;
	struct why why = { "" };

	CHECK(replconninfo_parse(
	    " remoteport = 2  remotehost=fe80::1%eth0 localport= 1 "
	    "localhost=::1 iscascade=true , localhost=x",
	    &peer, &why));
	CHECK(IS_STR(peer.host, "fe80::1%eth0") && IS_EQ(peer.port, 2));
	CHECK(IS_STR(peer.local_host, "::1") && peer.cascade);
	CHECK(peer.has_more_channels);
}

static void
what_names_no_peer_is_refused_with_a_sentence(void)
{
	static const char *const values[] = { "", "localhost",
		"localhost=", "localhost=a localport=1 remotehost=b",
		"localhost=a localport=1 remotehost=b remoteport=0",
		"localhost=a localport=1 remotehost=b remoteport=65536",
		"localhost=a localport=1x remotehost=b remoteport=2",
		"localhost=a localport=1 remotehost=b remoteport=-1" };

	for (size_t i = 0; i < sizeof(values) / sizeof(values[0]); i++) {
		struct peer_address peer;
		struct why why = { "" };

		CHECK(!replconninfo_parse(values[i], &peer, &why));
		CHECK_NE(why.text[0], '\0');
	}
}

static void
all_peers_of_the_file_are_found_in_order(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct peer_address peers[PEERS_MAX];
	struct why why = { "" };
	unsigned n = 42;

	CHECK(replconninfo_read(&instance, peers, &n, &why) && IS_EQ(n, 0));
	scratch_file(&scratch, "postgresql.conf",
	    "replconninfo3 = 'localhost=a localport=1 remotehost=c "
	    "remoteport=3'\nreplconninfo1 = '" CANONICAL "'\n"
	    "replconninfo2 = ''\n");
	CHECK(replconninfo_read(&instance, peers, &n, &why) && IS_EQ(n, 2));
	CHECK_STR(peers[0].host, "10.0.0.2");
	CHECK_STR(peers[1].host, "c");
	scratch_drop(&scratch);
}

static void
a_bad_one_is_named(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct peer_address peers[PEERS_MAX];
	struct why why = { "" };
	unsigned n = 42;

	scratch_file(
	    &scratch, "postgresql.conf", "replconninfo7 = 'localhost=a'\n");
	CHECK(!replconninfo_read(&instance, peers, &n, &why) && IS_EQ(n, 42));
	CHECK_HAS(why.text, "replconninfo7");
	scratch_drop(&scratch);
}

/* Hosts get into commands that are shown to root. */
static void
what_is_no_host_is_refused(void)
{
	static const char *const hosts[] = { "$HOME;x", "$(id)", "`id`", "-x",
		"a'b", "a/b" };
	struct peer_address peer;
	struct why why;
	char value[128];

	for (size_t i = 0; i < sizeof(hosts) / sizeof(hosts[0]); i++) {
		snprintf(value, sizeof(value),
		    "localhost=a localport=1 remotehost=%s remoteport=1",
		    hosts[i]);
		CHECK(!replconninfo_parse(value, &peer, &why));
		snprintf(value, sizeof(value),
		    "localhost=%s localport=1 remotehost=b remoteport=1",
		    hosts[i]);
		CHECK(!replconninfo_parse(value, &peer, &why));
	}
	CHECK(replconninfo_parse(
	    "localhost=db_1.example-x localport=1 remotehost=b remoteport=1",
	    &peer, &why));
}

static void
a_localport_that_no_keeper_filters_is_found(void)
{
	static const struct {
		const char *name;
		unsigned local_port, open_port;
	} rows[] = {
		{ "replconninfo1", 15401, 0 },
		{ "replconninfo1", 15500, 0 },
		{ "replconninfo8", 15400, 15400 },
		{ "cross_cluster_replconninfo1", 15401, 0 },
		{ "cross_cluster_replconninfo8", 15500, 15500 },
	};
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	char text[256];

	instance.port = 15400;
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		snprintf(text, sizeof(text),
		    "%s = 'localhost=a localport=%u remotehost=b remoteport=1'\n",
		    rows[i].name, rows[i].local_port);
		scratch_file(&scratch, "postgresql.conf", text);
		CHECK_EQ(
		    replconninfo_find_open_port(&instance), rows[i].open_port);
	}
	scratch_drop(&scratch);
}

CHECK_CASES(what_is_no_host_is_refused, the_canonical_value_names_both_ends,
    blanks_order_and_a_second_channel_do_not_matter,
    what_names_no_peer_is_refused_with_a_sentence,
    all_peers_of_the_file_are_found_in_order, a_bad_one_is_named,
    a_localport_that_no_keeper_filters_is_found)
