/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_plan.h"

#include <stdlib.h>
#include <string.h>

#include "cli/cluster/corosync_settings.h"
#include "cli/items.h"
#include "cli/setup/import_mapping.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_host.h"
#include "lib/why.h"
#include "tests/unit/check.h"

/* Of every cluster, behind its nodes. */
#define LINK "link ping_interval=200 ping_timeout=8800 pong_count=1 "
#define SETUP(links)                                                           \
	"transport knet link_mode=active " links                               \
	"totem token=3000 token_coefficient=0 "                                \
	"token_retransmits_before_loss_const=10 consensus=7410 seqno_unchanged_const=3"

static struct node_conf conf;
static struct plan plan;
static struct why why;
static char shown[16384];
static struct plan_host here = { .gausshome = "/opt/og" };

#define CONFIG  "[config]\ndb_port=26000\ndb_datadir=/mogdb/data/db1\n"
#define TWO     "[host1]\nip=10.0.0.1\n[host2]\nip=10.0.0.2\n"
#define GATEWAY "[zone1]\nping_list=10.0.0.254\n"

static bool
makes(const char *text)
{
	bool ok = node_conf_parse(text, &conf, &why) &&
		  import_plan_make(&conf, &here, &plan, &why);
	FILE *out = fmemopen(shown, sizeof(shown), "w");

	if (ok)
		import_print(&plan, &conf, out);
	fclose(out);
	return ok;
}

static bool
has(const char *line)
{
	char whole[512];

	snprintf(whole, sizeof(whole), "\n%s\n", line);
	if (strstr(shown, whole) == NULL)
		printf("no \"%s\" in:\n%s", line, shown);
	return strstr(shown, whole) != NULL;
}

static bool
is_refused(const char *text, const char *sentence)
{
	bool ok = !makes(text) && strcmp(why.text, sentence) == 0;

	if (!ok)
		printf("%s\n", why.text);
	return ok;
}

/* Without the notes on missing keys, and that there is no cluster yet. */
static unsigned
count_notes(void)
{
	unsigned n = 0;

	for (unsigned i = 0; i < plan.nnotes; i++)
		n += strstr(plan.notes[i].text, " is assumed ") == NULL;
	return n - !here.has_cluster;
}

static void
control_characters_are_not_printed(void)
{
	CHECK(makes("[config]\ndb_port=26000\ndb_datadir=/a\033[2Jb\n" TWO));
	CHECK(strchr(shown, '\033') == NULL);
	CHECK_HAS(shown, " $'datadir=/a\\033[2Jb' ");
}

static void
a_pair_becomes_a_cluster_and_its_database(void)
{
	CHECK(makes(CONFIG TWO));
	CHECK(has("pcs host auth host1 addr=10.0.0.1 host2 addr=10.0.0.2"));
	CHECK(has("pcs cluster setup gaussha host1 addr=10.0.0.1 host2 "
		  "addr=10.0.0.2 " SETUP(LINK)));
	CHECK(has(
	    "pcs resource create db ocf:gaussha:opengauss "
	    "datadir=/mogdb/data/db1 gausshome=/opt/og replication_access=nodes port=26000 "
	    "sync_standbys=1 sync_least=0 op monitor interval=3s "
	    "role=Promoted op "
	    "monitor interval=4s role=Unpromoted op promote "
	    "timeout=60s on-fail=demote meta "
	    "migration-threshold=10 failure-timeout=180s promotable"));
	CHECK(!HAS_STR(shown, "ocf:gaussha:vip") && !HAS_STR(shown, "vip1"));
	CHECK_EQ(plan.nfirst, 2);
}

static void
a_zone_has_its_address_its_nodes_and_its_gateways(void)
{
	CHECK(makes(CONFIG TWO
	    "[host3]\nip=10.0.0.3\n"
	    "[zone1]\nvip=10.0.0.100\nhosts=host1,host2\n"
	    "ping_list=10.0.0.254\n"
	    "[zone2]\nhosts=host3\nping_list=10.0.0.254, 10.0.0.25\n"));
	CHECK(has("pcs resource create vip1 ocf:gaussha:vip ip=10.0.0.100 "
		  "meta failure-timeout=60s --disabled"));
	CHECK(has("pcs resource enable vip1"));
	CHECK(has("pcs constraint colocation add vip1 with Promoted db-clone "
		  "influence=false"));
	CHECK(has("pcs constraint order promote db-clone then start vip1"));
	CHECK(has("pcs constraint location vip1 avoids host3"));
	CHECK(has("pcs node attribute host3 zone=zone2"));
	/* Where the first primary is to be follows from it. */
	CHECK(strstr(shown, "pcs node attribute host3") <
	      strstr(shown, "pcs resource create db"));
	CHECK_HAS(shown, " zones=zone1,zone2 op ");
	CHECK(has("#                 address: 10.0.0.254 10.0.0.25"));
}

static void
cascades_are_the_databases_to_know(void)
{
	CHECK(makes(CONFIG TWO "[host3]\nip=10.0.0.3\n[host4]\nip=10.0.0.4\n"
			       "[zone1]\nhosts=host1,host2,host4\n"
			       "cascades=host4\n"
			       "[zone2]\nhosts=host3\ncascades=host3\n"));
	CHECK_HAS(shown, " zones=zone1,zone2 cascades=host3,host4 op ");
	CHECK(is_refused(CONFIG TWO "[zone1]\ncascades=host9\n",
	    "line 9: cascades of [zone1]: there is no section [host9] with an ip"));
}

static void
links_are_as_many_as_every_host_has(void)
{
	CHECK(makes(CONFIG "[host1]\nip=10.0.0.1\n"
			   "heartbeat_ips=10.0.0.1,10.1.0.1,10.2.0.1\n"
			   "[host2]\nip=10.0.0.2\nheartbeat_ips=10.1.0.2\n"));
	CHECK(has("pcs cluster setup gaussha host1 addr=10.0.0.1 "
		  "addr=10.1.0.1 host2 addr=10.0.0.2 "
		  "addr=10.1.0.2 " SETUP(LINK LINK)));
}

/* The cluster of this host is that of this corosync.conf. */
static void
stand_in(const char *text)
{
	static struct settings corosync;

	CHECK(settings_of_file(text, &corosync));
	plan_host_add_nodes(&corosync, &here);
}

static void
leave(void)
{
	here.has_cluster = false;
	here.naddresses = 0;
}

static void
a_cluster_that_is_there_has_named_its_nodes(void)
{
	stand_in("nodelist {\nnode {\nring0_addr: 10.9.0.1\n"
		 "ring1_addr: 10.0.0.1\nname: left\n}\nnode {\n"
		 "name: right\nring1_addr: FD99:0::2\n}\n}\n");
	CHECK(makes(CONFIG "[host1]\nip=10.0.0.1\n[host2]\nip=10.0.0.2\n"
			   "heartbeat_ips=fd99::2\n"
			   "[zone1]\nhosts=Host1，host2\n"
			   "ping_list=10.0.0.254\n"));
	CHECK(has("pcs node attribute left zone=zone1"));
	CHECK(has("pcs node attribute right zone=zone1"));
	CHECK(has("pcs host auth left addr=10.0.0.1 right addr=10.0.0.2"));
	CHECK(IS_EQ(plan.obstacle.text[0], '\0') && IS_EQ(count_notes(), 0));
	leave();
	CHECK(makes(CONFIG TWO GATEWAY));
	CHECK_HAS(plan.obstacle.text, "there is no cluster on this host");
}

/* As pcs writes them where no addr= is given. */
static void
a_cluster_may_name_its_links(void)
{
	stand_in("nodelist {\nnode {\nring0_addr: localhost\n}\n"
		 "node {\nname: host2\nring0_addr: 10.9.0.2\n}\n}\n");
	CHECK_EQ(here.naddresses, 2);
	CHECK(makes(CONFIG TWO "[zone1]\nhosts=host2\n"));
	CHECK(has("pcs node attribute host2 zone=zone1"));
	CHECK(has(
	    "# Note: [host1], 10.0.0.1, is not a node of the cluster on this host, which has localhost host2."));
	CHECK(IS_STRN(plan.obstacle.text, "[host1], 10.0.0.1, is no", 24));
	leave();
}

static void
another_kind_of_database_is_not_taken_over(void)
{
	why_set(&here.unsupported, "enable_dcf = on");
	CHECK(makes(CONFIG TWO));
	here.unsupported.text[0] = '\0';
	CHECK(has("# Note: enable_dcf = on."));
	CHECK_STR(plan.obstacle.text, "enable_dcf = on");
}

static void
a_guess_is_told_and_not_followed(void)
{
	here.is_guess = true;
	CHECK(makes(CONFIG TWO));
	here.is_guess = false;
	CHECK(has(
	    "# Note: gausshome=/opt/og is a guess, since no openGauss was found on this host: run GAUSSHOME=DIRECTORY gaussha import FILE."));
	CHECK_HAS(plan.obstacle.text, "is a guess");
}

/* MogHA's node pings the list of its own zone. */
static void
a_room_that_takes_half_of_the_gateways_with_it_is_told(void)
{
	CHECK(makes(CONFIG TWO "[zone1]\nhosts=host1\nping_list=10.0.0.254\n"
			       "[zone2]\nhosts=host2\nping_list=10.0.1.254\n"));
	CHECK_HAS(shown,
	    "if zone1 fails together with its gateways, 1 of 2 are left, and the other nodes stop too.");
	CHECK(makes(CONFIG TWO "[zone1]\nhosts=host1\nping_list=10.0.0.254\n"
			       "[zone2]\nhosts=host2\nping_list=10.0.0.254\n"));
	CHECK_EQ(count_notes(), 0);
	CHECK(makes(CONFIG TWO "[host3]\nip=10.0.0.3\n"
			       "[zone1]\nhosts=host1\nping_list=10.0.0.254\n"
			       "[zone2]\nhosts=host2,host3\n"));
	CHECK_EQ(count_notes(), 0);
}

static void
what_two_rooms_or_no_gateway_mean_is_said(void)
{
	CHECK(makes(CONFIG TWO) && IS_EQ(count_notes(), 1));
	CHECK_HAS(shown, "# Note: 2 nodes and no ping_list: when half ");
	CHECK(makes(CONFIG TWO "[zone1]\nhosts=host1,host2\n"
			       "[zone2]\nhosts=host2\n"));
	CHECK_HAS(
	    shown, "# Note: line 11: host2 of [zone2] is already in [zone1]");
	CHECK(!makes(CONFIG TWO "[zone1]\nvip=10.0.0.2\n"));
	CHECK_HAS(why.text, "vip of [zone1] is an own address of [host2]");
	CHECK(!makes(CONFIG TWO "[zone1]\nvip=10.0.0.0/24\n"));
	CHECK_HAS(why.text, "is the network itself: 10.0.0.0/24");
}

static bool
is_called(const char *ha_name, const char *cluster)
{
	char text[512], words[128];

	snprintf(text, sizeof(text), CONFIG "[meta]\nha_name=%s\n" TWO GATEWAY,
	    ha_name);
	snprintf(
	    words, sizeof(words), "\npcs cluster setup %s host1 ", cluster);
	return makes(text) && HAS_STR(shown, words) &&
	       IS_EQ(count_notes(), strcmp(ha_name, cluster) != 0);
}

/* Or the events of two clusters could not be told apart. */
static void
every_name_of_a_cluster_becomes_another(void)
{
	CHECK(is_called("prod-crm_1", "prod-crm_1"));
	CHECK(is_called("prod.crm", "prod_crm"));
	CHECK(has(
	    "# Note: line 5: ha_name prod.crm is too long for pcs or has characters that it refuses: the cluster and its events are named prod_crm."));
	CHECK(is_called("生产", "gaussha-8794a6e6"));
	CHECK(is_called("测试", "gaussha-f78149cf"));
	CHECK(is_called("crm 生产", "crm-1811c9f6"));
	CHECK(is_called("0123456789012345678901234567890x",
	    "0123456789012345678901234567890x"));
	CHECK(is_called("0123456789012345678901234567890xy",
	    "01234567890123456789012-ca4e1981"));
}

static void
every_setting_is_accounted_for(void)
{
	CHECK(makes(CONFIG "lite_mode=True\nwhat_is_this=1\n"
			   "[meta]\npassword=secret\n" TWO));
	CHECK(has("# [config] db_port = 26000: port of the resource db"));
	CHECK(has("# [config] what_is_this = 1: unknown, not taken over"));
	CHECK(has(
	    "# Note: line 5: what_is_this of [config] is unknown and not taken over."));
	CHECK_HAS(shown, "# [config] lite_mode = True: mode of the");
	CHECK_HAS(shown, " mode=lite op ");
	CHECK_LACKS(shown, "sync_standbys");
	CHECK_LACKS(shown, "secret");
	CHECK_HAS(shown, "# [meta] password = ...: to be written to");
}

static void
the_metadatabase_is_named_without_its_password(void)
{
	CHECK(makes(CONFIG "[meta]\nha_name=ha_1\nhost=10.0.0.9\nport=5432\n"
			   "db=meta db\nuser=o'b\\x\npassword=secret\n"
			   "connect_timeout=3\n" TWO));
	CHECK_HAS(shown, "pcs cluster setup ha_1 host1 ");
	CHECK_HAS(shown, " 'metadatabase=host=10.0.0.9 port=5432 "
			 "dbname='\\''meta db'\\'' "
			 "user='\\''o\\'\\''b\\\\x'\\''' op ");
	CHECK_LACKS(shown, "secret");
	CHECK_HAS(shown, "needs the tables gaussha_history and");
	CHECK(has(
	    "# [meta] ha_name = ha_1: the cluster's name, which identifies its events there"));
	CHECK(makes(CONFIG "[meta]\nha_name=a b\nhost=\ndb=x\n" TWO));
	CHECK_LACKS(shown, " metadatabase=");
}

static void
a_metadatabase_that_does_not_fit_is_refused(void)
{
	static char text[1024];

	snprintf(text, sizeof(text),
	    CONFIG "[meta]\nhost=%0150d\nuser=%0150d\n" TWO, 0, 0);
	CHECK(is_refused(text,
	    "host, port, db and user of [meta] make a connection string of "
	    "more than 255 bytes"));
}

static void
restarts_are_counted_as_before(void)
{
	CHECK(makes("[config]\ndb_datadir=/d\nrestart_strategy=5/2\n" TWO));
	CHECK_HAS(shown, "migration-threshold=5 failure-timeout=120s");
	CHECK_LACKS(shown, "on_primary_failure");
	CHECK(makes("[config]\ndb_datadir=/d\nrestart_strategy=5/2\n"
		    "primary_down_handle_method=restart\n" TWO));
	CHECK_HAS(shown, "on_primary_failure=restart restart_limit=5 "
			 "restart_window=120 op");
	CHECK(makes("[config]\ndb_datadir=/d\nrestart_strategy=\n" TWO));
	CHECK_HAS(shown, "migration-threshold=10 failure-timeout=180s");
}

/* All that MogHA's own template has, and what is in the section of a zone. */
static void
no_setting_of_mogha_is_unknown(void)
{
	static const struct {
		const char *section, *names;
	} rows[] = {
		{ "config",
		    "db_port db_user db_datadir primary_info standby_info "
		    "lite_mode agent_port http_req_timeout heartbeat_interval "
		    "primary_lost_timeout primary_lonely_timeout "
		    "double_primary_timeout meta_file_type taskset "
		    "logger_format log_dir log_max_size log_backup_count "
		    "allow_ips handle_down_primary handle_down_standby "
		    "primary_down_handle_method restart_strategy "
		    "uce_error_detection uce_detect_max_lines debug_mode" },
		{ "meta",
		    "ha_name host port db user password connect_timeout" },
		{ "host9", "ip heartbeat_ips" },
		{ "zone3", "vip hosts ping_list cascades arping" },
	};
	char name[NODE_CONF_NAME_MAX];

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		for (const char *names = rows[i].names;
		     items_next(&names, name);)
			CHECK(import_mapping_of(rows[i].section, name) != NULL);
	CHECK(import_mapping_of("config", "ip") == NULL);
	CHECK(makes(CONFIG "ip=1\n" TWO) &&
	      has("# [config] ip = 1: unknown, not taken over"));
}

static void
detection_is_as_before(void)
{
	CHECK(makes("[config]\ndb_datadir=/d\ndouble_primary_timeout=10\n"
		    "uce_error_detection=True\n" TWO));
	CHECK_LACKS(shown, " double_primary_timeout=");
	CHECK_LACKS(shown, " uce_detection=");
	CHECK(makes("[config]\ndb_datadir=/d\ndouble_primary_timeout=20\n"
		    "uce_error_detection=False\n" TWO));
	CHECK_HAS(shown, " double_primary_timeout=20 uce_detection=false "
			 "op ");
	for (size_t i = 0; i < 4; i++) {
		static const char *const on[] = { "on", "TRUE", "Yes", "1" };
		static const char *const off[] = { "OFF", "false", "no", "0" };
		char text[256];

		snprintf(text, sizeof(text),
		    "[config]\ndb_datadir=/d\nlite_mode=%s\n"
		    "uce_error_detection=%s\n" TWO,
		    on[i], off[i]);
		CHECK(makes(text));
		CHECK_HAS(shown, " mode=lite uce_detection=false op ");
	}
	CHECK(is_refused(
	    "[config]\ndb_datadir=/d\ndouble_primary_timeout=5m\n" TWO,
	    "line 3: double_primary_timeout of [config] is no number of "
	    "seconds up to "
	    "3600: 5m"));
}

static void
a_word_is_quoted_where_a_shell_would_take_it_for_more(void)
{
	CHECK(makes("[config]\ndb_datadir=/a b'c;$(d)\n" TWO));
	CHECK_HAS(shown, "'datadir=/a b'\\''c;$(d)' gausshome");
}

static void
a_file_that_cannot_be_followed_is_refused(void)
{
	CHECK(is_refused(TWO, "[config] has no db_datadir"));
	CHECK(is_refused("", "it has no settings"));
	CHECK(is_refused("[config]\ndb_datadir=d\n" TWO,
	    "line 2: db_datadir of [config] is not an absolute path: d"));
	CHECK(is_refused("[config]\ndb_datadir=/d\ndb_port=70000\n" TWO,
	    "line 3: db_port of [config] is no port: 70000"));
	CHECK(is_refused(CONFIG "[host1]\nip=10.0.0.1\n",
	    "it has 1 nodes with an ip in [host1] to [host9], but a cluster needs at least 2"));
	CHECK(is_refused(CONFIG "[host1]\nip=10.0.0.256\n",
	    "line 5: ip of [host1] is not an address: 10.0.0.256"));
	CHECK(is_refused(CONFIG TWO "[zone1]\nhosts=host1,host7\n",
	    "line 9: hosts of [zone1]: there is no section [host7] with an ip"));
	CHECK(is_refused(CONFIG TWO "[zone1]\nvip=nowhere\n",
	    "line 9: vip of [zone1] is not an address: nowhere"));
	CHECK(is_refused(CONFIG TWO "[zone1]\nping_list=gw\n",
	    "line 9: ping_list of [zone1] is not a list of addresses: gw"));
}

/* Or it would be said of it that it is taken over, and it would not be. */
static void
a_value_of_which_nothing_can_be_made_is_refused(void)
{
	static const char *const rows[][2] = {
		{ "lite_mode=both", "is neither on nor off: both" },
		{ "uce_error_detection=2", "is neither on nor off: 2" },
		{ "primary_down_handle_method=wait",
		    "is neither restart nor failover: wait" },
		{ "restart_strategy=10",
		    "is not times/minutes as in 10/3, up to 999/1440: 10" },
		{ "restart_strategy=0/3",
		    "is not times/minutes as in 10/3, up to 999/1440: 0/3" },
		{ "restart_strategy=10/3x",
		    "is not times/minutes as in 10/3, up to 999/1440: 10/3x" },
		{ "restart_strategy=1000/3",
		    "is not times/minutes as in 10/3, up to 999/1440: 1000/3" },
		{ "db_port=0", "is no port: 0" },
	};
	char text[256], sentence[256];

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		snprintf(text, sizeof(text),
		    "[config]\ndb_datadir=/d\n%s\n" TWO, rows[i][0]);
		snprintf(sentence, sizeof(sentence),
		    "line 3: %.*s of [config] %s",
		    (int)strcspn(rows[i][0], "="), rows[i][0], rows[i][1]);
		CHECK(is_refused(text, sentence));
	}
	CHECK(is_refused(CONFIG TWO "[zone1]\nvip=10.0.0.9/77\n",
	    "line 9: vip of [zone1] is not an address: 10.0.0.9/77"));
	CHECK(is_refused(CONFIG "[host1]\nip=10.0.0.1\n[host2]\nip=10.0.0.1\n",
	    "line 7: [host2] has the same ip as [host1]: 10.0.0.1"));
	/* The full-width comma of GBK. */
	CHECK(is_refused(CONFIG TWO "[zone1]\nping_list=10.0.0.8\xa3\xac"
				    "10.0.0.9\n",
	    "line 9: it is not in UTF-8: save the file as UTF-8"));
	CHECK(makes(CONFIG TWO "[zone1]\nvip=fd99::9/77\n"));
}

static void
a_host_or_zone_for_which_there_is_no_place_is_refused(void)
{
	CHECK(is_refused(CONFIG TWO "[host10]\nip=10.0.0.10\n",
	    "line 9: ip of [host10] is of a host above [host9] or a zone above [zone3]: 10.0.0.10"));
	CHECK(is_refused(CONFIG TWO "[zone4]\nvip=10.0.0.10\n",
	    "line 9: vip of [zone4] is of a host above [host9] or a zone above [zone3]: 10.0.0.10"));
	CHECK(makes(CONFIG TWO "[host10]\nip=\n[zone4]\nhosts=\n"));
}

static void
a_section_that_is_not_used_may_have_any_values(void)
{
	CHECK(makes(CONFIG TWO GATEWAY
	    "[backup7]\nip=tape\n[config2]\ndb_port=x\n"
	    "[host03]\nip=10.0.0.3\n[host4]\nip=\nheartbeat_ips=x\n"));
	CHECK_EQ(count_notes(), 3);
	CHECK(has(
	    "# Note: line 15: ip of [host03] is unknown and not taken over."));
}

static void
a_value_in_another_encoding_is_kept_and_noted(void)
{
	CHECK(makes("[config]\ndb_datadir=/\xca\xfd\n" TWO GATEWAY));
	CHECK_STR(plan.steps[4].args[5], "datadir=/\xca\xfd");
	CHECK(has(
	    "# Note: line 2: db_datadir of [config] is not in UTF-8, and its bytes are not converted: save the file as UTF-8."));
}

/* Nine nodes with three links each, three zones: nothing is cut. */
static void
the_largest_cluster_fits(void)
{
	static char text[8192] = CONFIG;
	char line[256];

	for (int i = 1; i <= 9; i++) {
		snprintf(line, sizeof(line),
		    "[host%d]\nip=fd99::%d\nheartbeat_ips=fd98::%d,fd97::%d\n",
		    i, i, i, i);
		strcat(text, line);
	}
	for (int i = 1; i <= 3; i++) {
		snprintf(line, sizeof(line),
		    "[zone%d]\nvip=fd99::10%d\nhosts=host%d,host%d,host%d\n", i,
		    i, i * 3 - 2, i * 3 - 1, i * 3);
		strcat(text, line);
	}
	CHECK(makes(text));
	CHECK_HAS(shown, "host9 addr=fd99::9 addr=fd98::9 "
			 "addr=fd97::9 " SETUP(LINK LINK LINK) "\n");
	CHECK(has("pcs constraint location vip3 avoids host1 host2 host3 "
		  "host4 host5 host6"));
	CHECK_LT(plan.nsteps, PLAN_STEPS_MAX);
}

static void
the_plan_says_how_to_keep_local_users_out(void)
{
	FILE *out = fmemopen(shown, sizeof(shown), "w");

	CHECK(makes(CONFIG TWO GATEWAY));
	import_print_rest(&plan, out);
	CHECK_EQ(fclose(out), 0);
	CHECK_HAS(shown, "It is owner here; --local-access chooses");
}

static void
a_default_that_differs_from_MogHAs_is_noted(void)
{
	CHECK(makes(CONFIG TWO));
	CHECK_HAS(shown, "# Note: lite_mode is not set");
	CHECK_HAS(shown, "# Note: primary_down_handle_method is");
	CHECK_LACKS(shown, " mode=lite");
	CHECK_LACKS(shown, "on_primary_failure=");
	CHECK(makes(CONFIG
	    "lite_mode=False\nprimary_down_handle_method=failover\n" TWO));
	CHECK_LACKS(shown, " is assumed ");
}

static bool
is_broadcast(const char *vip, const char *gateways)
{
	char text[512];

	snprintf(text, sizeof(text),
	    CONFIG TWO "[zone1]\nhosts=host1,host2\nvip=%s\nping_list=%s\n",
	    vip, gateways);
	CHECK(makes(text));
	return HAS_STR(shown, "a broadcast address");
}

static void
a_broadcast_address_is_no_gateway(void)
{
	CHECK(is_broadcast("10.0.0.100", "10.0.0.254,10.0.0.255"));
	CHECK_HAS(shown, "line 11: 10.0.0.255 in ping_list");
	CHECK(is_broadcast("", "255.255.255.255"));
	CHECK(is_broadcast("10.0.0.100/25", "10.0.0.127"));
	CHECK(!is_broadcast("10.0.0.100/25", "10.0.1.127"));
	CHECK(!is_broadcast("10.0.0.100/16", "10.0.0.255"));
	CHECK(!is_broadcast("10.0.0.100", "10.0.0.254,fd00::ff"));
}

static void
the_tolerance_is_the_timeout_of_mogha(void)
{
	CHECK(makes(CONFIG TWO GATEWAY));
	CHECK_HAS(shown, "stalls of 10 s, MogHA's default");
	CHECK(makes(
	    CONFIG "primary_lost_timeout=60\nprimary_lonely_timeout=10\n" TWO
		GATEWAY));
	CHECK_HAS(shown, "\ngaussha tolerate 60 --apply --yes\n");
	CHECK_HAS(shown, "line 5: primary_lonely_timeout becomes 60 s");
	CHECK_LACKS(shown, "primary_lost_timeout becomes");
	CHECK(makes(CONFIG "primary_lost_timeout=1\n" TWO GATEWAY));
	CHECK_HAS(shown, "primary_lost_timeout becomes 2 s");
	CHECK(makes(CONFIG "primary_lost_timeout=99999999999\n" TWO GATEWAY));
	CHECK_HAS(shown, "primary_lost_timeout becomes 120 s");
	CHECK(makes(CONFIG "primary_lost_timeout=soon\n" TWO GATEWAY));
	CHECK_HAS(shown, "primary_lost_timeout becomes 10 s");
}

static void
a_node_named_as_its_section_has_the_clusters_name(void)
{
	static const struct plan_host local = { .naddresses = 1,
		.addresses = { { "host2", "10.9.9.9" } } };
	static struct node_conf parsed;

	CHECK(node_conf_parse(
	    "[host1]\nip=10.0.0.1\n[host2]\nip=10.0.0.2\n", &parsed, &why));
	CHECK(import_plan_node(&parsed, &local, "host1") == NULL);
	CHECK(import_plan_node(&parsed, &local, "host2") ==
	      local.addresses[0].node);
}

CHECK_CASES(a_node_named_as_its_section_has_the_clusters_name,
    a_default_that_differs_from_MogHAs_is_noted,
    a_broadcast_address_is_no_gateway,
    the_plan_says_how_to_keep_local_users_out,
    control_characters_are_not_printed,
    a_pair_becomes_a_cluster_and_its_database,
    a_zone_has_its_address_its_nodes_and_its_gateways,
    cascades_are_the_databases_to_know, links_are_as_many_as_every_host_has,
    a_cluster_that_is_there_has_named_its_nodes, a_cluster_may_name_its_links,
    another_kind_of_database_is_not_taken_over,
    a_guess_is_told_and_not_followed,
    a_room_that_takes_half_of_the_gateways_with_it_is_told,
    every_name_of_a_cluster_becomes_another,
    what_two_rooms_or_no_gateway_mean_is_said,
    a_metadatabase_that_does_not_fit_is_refused,
    a_section_that_is_not_used_may_have_any_values,
    a_value_in_another_encoding_is_kept_and_noted,
    every_setting_is_accounted_for,
    the_metadatabase_is_named_without_its_password,
    restarts_are_counted_as_before, no_setting_of_mogha_is_unknown,
    detection_is_as_before,
    a_word_is_quoted_where_a_shell_would_take_it_for_more,
    a_file_that_cannot_be_followed_is_refused,
    a_value_of_which_nothing_can_be_made_is_refused,
    a_host_or_zone_for_which_there_is_no_place_is_refused,
    the_largest_cluster_fits, the_tolerance_is_the_timeout_of_mogha)
