/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file of gaussha apply, its plans, and the record of gaussha set. */
#include <string.h>

#include "cli/check/findings.h"
#include "cli/config/decide_apply.h"
#include "cli/config/set_record.h"
#include "cli/settings/settings_reply.h"
#include "cli/setup/plan_apply.h"
#include "tests/unit/check.h"

#define NODES "nodes:\n  n1: 10.0.0.1\n  n2: 10.0.0.2\n  n3: 10.0.0.3\n"
#define END   " --db db --apply --yes\n"
#define WIDE  "hostssl all all 10.0.0.100/24 sha256"
#define OTHER "host all app 10.0.0.0/16 md5"
#define RULES "local all all trust\n" WIDE "\n"

static const struct written_setting lines[] = {
	{ &lines[1], "work_mem", "32MB", "", true },
	{ &lines[2], "session_timeout", "0", "", true },
	{ &lines[3], "audit_enabled", "on", "", true },
	{ &lines[4], "timezone", "PRC", "", true },
	{ &lines[5], "enable_thread_pool", "on", "", true },
	{ &lines[6], "port", "15400", "", false },
	{ &lines[7], "archive_mode", "on", "", true },
	{ NULL, "archive_command", "send -k hunter2 %p", "", true },
};
static struct settings_reply primary, standby;
static struct config_state state;
static struct config_file wanted;
static struct why why;
static struct plan plan;
static char text[PLAN_COMMAND_MAX];

static void
tear_down(void)
{
	config_state_clear(&state);
	config_clear(&wanted);
}

static bool
parse(const char *file)
{
	config_clear(&wanted);
	return config_parse(file, strlen(file), &wanted, &why);
}

static const char *
format(const struct config_file *config)
{
	g_autofree char *formatted = config_format(config);

	return strcpy(text, formatted);
}

static void
set_up(void)
{
	primary = standby = (struct settings_reply){ .written = lines,
		.rules = RULES "host all omm 10.0.0.2/32 trust\n",
		.shared_rules = RULES };
	state.sample = "";
}

/* Makes the state that of a cluster with this file and the two replies. */
static void
observe(const char *file)
{
	config_state_clear(&state);
	CHECK(config_parse(file, strlen(file), &state.config, &why));
	state.has_database = true;
	state.sample = "session_timeout = 10min\naudit_enabled = on\n";
	state.replies[state.n++] = &primary;
	state.replies[state.n++] = &standby;
	config_state_add_files(&state);
}

/* Returns the commands, or the reason of a refusal. */
static const char *
planned(const char *file)
{
	static char line[PLAN_COMMAND_MAX];

	if (!parse(file))
		return why.text;
	if (!state.has_database) {
		config_state_clear(&state);
		config_state_predict(&state, &wanted);
	}
	if (!decide_apply(&wanted, &state, &plan, &why))
		return why.text;
	text[0] = '\0';
	for (unsigned i = 0; i < plan.nsteps; i++) {
		CHECK(plan_format_step(&plan.steps[i], line));
		strcat(strcat(text, line), "\n");
	}
	return text;
}

static void
a_wrong_file_is_refused_with_its_line(void)
{
	static const char *const rows[][2] = {
		{ "", "line 1: lines of the form" },
		{ "port: 1\n", "names no nodes" },
		{ NODES "tolerance: 5\n", "line 5: unknown key \"tolerance\"" },
		{ NODES "setings:\n  a: 1\n",
		    "line 5: unknown key \"setings\"" },
		{ NODES "tolerate: 1\n", "line 5: tolerate takes whole" },
		{ NODES "port: 1\nport: 2\n",
		    "line 6: \"port\" repeats line 5" },
		{ NODES NODES, "line 5: \"nodes\" repeats line 1" },
		{ NODES "  --yes:\n", "line 5: \"--yes\" is not a node" },
		{ NODES "  n4: host\n", "line 5: \"n4\" is not a node" },
		{ NODES "addresses: [10.0.0.0/24]\n",
		    "line 5: 10.0.0.0/24 is" },
		{ NODES "rules:\n", "line 5: rules takes lines" },
		{ NODES "rules:\n- host all\n", "line 6: the rule" },
		{ NODES "rules:\n- local a b md5\n- local a b trust\n",
		    "line 7: \"local a b trust\" repeats line 6" },
		{ NODES "settings:\n  a: 1\n  A: 2\n",
		    "line 7: \"a\" repeats" },
		{ NODES "settings:\n  a:\n", "line 6: \"a\" has no value" },
		{ NODES "settings:\n  a: \"1\\n2\"\n",
		    "line 6: a text of one" },
		{ NODES "settings:\n  a: [[[\n", "line 6: a text of one" },
		{ NODES "settings:\n  a: %m\n",
		    "line 6: this is not valid YAML" },
		{ NODES "settings:\n  fsync: off\n",
		    "line 6: fsync=off is refused" },
		{ NODES "settings:\n  ssl: on\n",
		    "line 6: ssl does not belong" },
		{ NODES "parameters:\n  upgrade: 1\n",
		    "line 6: unknown parameter" },
		{ NODES "parameters:\n  lease: hard\n", "line 6: " },
		{ NODES "parameters:\n  sync_acks: 3\n",
		    "line 5: sync_acks=3" },
		{ NODES "backup:\n  keep: 3\n", "line 5: backup needs" },
		{ NODES "backup:\n  at: 25:00\n", "line 6: at takes" },
		{ NODES "# \xd6\xd0\xce\xc4\n",
		    "line 5: this is not text in UTF-8" },
		{ NODES "---\n" NODES, "line 5: a second document" },
	};
	g_autofree char *large = g_strnfill(CONFIG_FILE_KB * 1024 + 1, '[');

	for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
		CHECK(!parse(rows[i][0]));
		CHECK_HAS(why.text, rows[i][1]);
	}
	CHECK_HAS(planned(large), "larger than 256 kB");
	CHECK_HAS(planned(large + 1), "line 1: ");
}

static void
a_file_reads_alike_however_it_was_saved(void)
{
	static const char saved[] =
	    "\xef\xbb\xbfnodes: \t\r\n\t\r\n  n1: 10.0.0.1  \r\n"
	    "settings:\r\n  A: '%m it''s ' # c\r\n\r\n";
	static const char clean[] =
	    "\nnodes:\n  n1: 10.0.0.1\n\nsettings:\n  a: '%m it''s '\n";
	gsize n;
	g_autofree char *wide =
	    g_convert(saved, -1, "UTF-16LE", "UTF-8", NULL, &n, NULL);

	CHECK(parse(saved));
	CHECK_HAS(format(&wanted), clean);
	config_clear(&wanted);
	CHECK(config_parse(wide, n, &wanted, &why));
	CHECK_HAS(format(&wanted), clean);
}

static void
an_export_has_the_choices_but_no_secret_and_changes_nothing(void)
{
	observe(NODES
	    "tolerate: 5\naddresses: [10.0.0.100/24]\nparameters: {datadir: /d}\nbackup: off\n");
	CHECK_HAS(format(&state.config),
	    "\nsettings:\n  work_mem: 32MB\n  session_timeout: 0\n  timezone: PRC\n  archive_mode: on\n"
	    "  # archive_command is left out, because it may contain a secret.\n"
	    "\nrules:\n  - " WIDE "\n\nbackup: off\n");
	CHECK_STR(planned(text), "");
	CHECK_STR(planned(NODES), "");
}

static void
prepared_hosts_get_every_command(void)
{
	CHECK_STR(
	    planned(
		"nodes: {n1: '10.0.0.1, 10.1.0.1', n2: }\ntolerate: 9s\nsingle_gateway: yes\n"
		"addresses: [10.0.0.100/24]\nsettings: {a: '$(b); c'}\nrules: [" OTHER
		"]\n"
		"parameters: {datadir: /d, lease: soft, sync_least: 1}\nbackup: {directory: /b/, keep: 7}\n"),
	    "gaussha create n1=10.0.0.1,10.1.0.1 n2 --vip 10.0.0.100/24 --tolerate 9 --datadir /d --single-gateway --soft-lease" END
	    "gaussha set 'a=$(b); c'" END "gaussha hba add '" OTHER "'" END
	    "gaussha hba remove '" WIDE "'" END
	    "pcs resource update db sync_standbys= sync_least=1 lease=soft\n"
	    "gaussha backup setup /b --keep 7" END);
}

static void
the_plan_foresees_what_create_and_add_choose(void)
{
	CHECK_STR(
	    planned(
		"nodes: {n1: , n2: }\naddresses: [10.0.0.100/24]\nrules: [" WIDE
		"]\nparameters: {}\n"),
	    "gaussha create n1 n2 --vip 10.0.0.100/24" END);
	observe(
	    "nodes: {n1: , n2: }\nparameters: {sync_standbys: 1, sync_least: 0}\n");
	CHECK_STR(
	    planned("nodes: {n1: , n2: , n3: }\nparameters: {sync_least: 0}\n"),
	    "gaussha add n3 --apply --yes\npcs resource update db sync_standbys= sync_least=0\n");
}

static void
a_section_is_complete(void)
{
	observe(NODES
	    "tolerate: 5\nparameters: {disk_warning: 70, local_access: owner}\n"
	    "backup: {directory: /b, keep: 7, at: '3:00'}\n");
	CHECK_STR(
	    planned(NODES
		"  n4:\ntolerate: 6\nsettings: {archive_mode: on}\nrules: [" OTHER
		"]\n"
		"parameters: {never_sync: n4}\nbackup: off\n"),
	    "gaussha tolerate 6 --apply --yes\ngaussha add n4 --apply --yes\n"
	    "gaussha set session_timeout=10min" END
	    "gaussha set --default work_mem" END "gaussha hba add '" OTHER
	    "'" END "gaussha hba remove '" WIDE "'" END
	    "pcs resource update db never_sync=n4 disk_warning=\ngaussha backup off" END);
	CHECK_STR(
	    planned(NODES "backup: {directory: /b, keep: 7, at: '03:00'}"), "");
	CHECK_STR(planned(NODES "backup: {directory: /b, keep: 7}"),
	    "gaussha backup setup /b --keep 7 --at 02:00" END);
	CHECK_STR(
	    planned(NODES "backup: {directory: /b, keep: 8, at: '03:00'}"),
	    "gaussha backup setup /b --keep 8" END);
	observe(
	    "nodes: {n1: , n2: }\nparameters: {sync_standbys: 1, sync_least: 0}\n");
	CHECK_STR(planned("nodes: {n1: , n2: }\nparameters: {}\n"), "");
	CHECK_STR(planned("nodes: {n1: , n2: }\nname: sales"),
	    "crm_attribute --type crm_config --name gaussha-name --update sales\n");
}

static void
a_standby_that_differs_is_corrected_but_not_exported(void)
{
	static char exported[sizeof(text)];

	observe(NODES);
	strcpy(exported, format(&state.config));
	standby.written = &lines[1];
	standby.rules = standby.shared_rules = RULES OTHER "\n";
	observe(NODES);
	CHECK_STR(format(&state.config), exported);
	CHECK_STR(planned(exported), "gaussha set work_mem=32MB" END
				     "gaussha hba remove '" OTHER "'" END);
	standby.written = lines;
	standby.rules = standby.shared_rules = WIDE "\nlocal all all trust\n";
	observe(NODES);
	CHECK_STR(planned(exported), "gaussha hba add '" WIDE "'" END);
	CHECK_HAS(plan.steps[0].why, "in another place than the primary");
	/* A stray rule in between moves no other one. */
	standby.rules = standby.shared_rules =
	    "local all all trust\n" OTHER "\n" WIDE "\n";
	observe(NODES);
	CHECK_STR(planned(exported), "gaussha hba remove '" OTHER "'" END);
}

static void
what_apply_cannot_change_is_refused(void)
{
	static const char *const rows[][2] = {
		{ "nodes: {n1: , n2: }\n", "gaussha remove n3 --apply" },
		{ "nodes: {n1: , n2: , n3: 10.0.0.4}\n",
		    "n3 has the addresses" },
		{ NODES "port: 15500\n", "line 5: port is \"15400\"" },
		{ NODES "parameters: {datadir: /e}\n", "datadir is \"/d\"" },
		{ NODES "addresses: []\n", "lacks the address 10.0.0.100/24" },
		{ NODES "addresses: [10.0.0.100/16]\n", "cidr_netmask=16" },
		{ NODES "rules:\n- " OTHER "\n- " WIDE "\n",
		    "line 6: pg_hba.conf would have this rule after that of line 7" },
	};

	observe(NODES
	    "port: 15400\naddresses: [10.0.0.100/24]\nparameters: {datadir: /d}\n");
	for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
		CHECK_HAS(planned(rows[i][0]), rows[i][1]);
	CHECK_STR(planned(NODES "addresses: [10.0.0.100, 10.0.0.101]\n"),
	    "gaussha create --vip 10.0.0.100 --vip 10.0.0.101" END);
}

static void
a_replaced_value_of_set_is_a_finding(void)
{
	static struct findings findings;

	observe(NODES);
	config_add(&state.record, CONFIG_SETTINGS, "work_mem", "64MB");
	decide_set_record(
	    &state.record, "Work_Mem = '64MB'\n", "db", &findings);
	CHECK_EQ(findings.n, 0);
	decide_set_record(&state.record, "work_mem = 32MB\n", "db", &findings);
	decide_set_record(&state.record, "", "db", &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_WARNING), 2);
	CHECK_HAS(findings_find(&findings, FINDING_SETTING_REPLACED)->what.text,
	    "work_mem to '64MB'");
	CHECK_STR(
	    planned(format(&state.config)), "gaussha set work_mem=32MB" END);
}

CHECK_CASES_WITH(set_up, tear_down, a_wrong_file_is_refused_with_its_line,
    a_file_reads_alike_however_it_was_saved,
    an_export_has_the_choices_but_no_secret_and_changes_nothing,
    prepared_hosts_get_every_command,
    the_plan_foresees_what_create_and_add_choose, a_section_is_complete,
    a_standby_that_differs_is_corrected_but_not_exported,
    what_apply_cannot_change_is_refused, a_replaced_value_of_set_is_a_finding)
