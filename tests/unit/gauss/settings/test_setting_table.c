/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/setting_table.h"

#include "lib/text.h"
#include "tests/unit/captures.h"
#include "tests/unit/check.h"

#define GB   (1024.0 * 1024 * 1024)
#define POOL "enable_thread_pool=on\nthread_pool_attr="

static struct setting_facts facts;
static struct why why;

static void
configure(const char *lines)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];
	struct text_line line;

	facts = (struct setting_facts){ .processors = { 4, 1 },
		.memory_bytes = 8 * GB,
		.knows_huge_pages = true,
		.huge_bytes = GB,
		.nstandbys = 2,
		.nslots = 1 };
	setting_table_assign_running(
	    &facts, "max_locks_per_transaction", "256");
	setting_table_assign_running(&facts, "max_prepared_transactions", "10");
	while (text_next_line(&lines, &line)) {
		CHECK(conf_file_parse_line(line.at, name, value));
		setting_table_assign(&facts, name, value, "");
	}
}

static enum harm_grade
first_grade(void)
{
	struct harmful_setting harmful;
	unsigned i = 0;

	return decide_setting_next_harmful(&facts, &i, &harmful) ? harmful.grade
								 : HARM_NONE;
}

static bool
has_grade(const char *label, enum harm_grade grade)
{
	if (first_grade() != grade)
		puts(label);
	return IS_EQ(first_grade(), grade);
}

static void
values_are_graded_in_every_spelling(void)
{
	static const struct {
		const char *lines;
		enum harm_grade grade;
	} rows[] = {
		{ "", HARM_NONE },
		{ "FSync 'Of' # fast\r", HARM_FAULT },
		{ "fsync=0\nfsync=TR", HARM_NONE },
		{ "synchronous_commit=Remote_Write", HARM_FAULT },
		{ "synchronous_commit=2", HARM_NONE },
		{ "full_page_writes=off", HARM_NONE },
		{ "full_page_writes=off\nenable_incremental_checkpoint=n",
		    HARM_RISK },
		{ "enable_double_write=f", HARM_RISK },
		{ "enable_double_write=f\nenable_incremental_checkpoint=f",
		    HARM_NONE },
		{ "wal_receiver_status_interval=' 999 ms '", HARM_FAULT },
		{ "wal_receiver_status_interval=1000ms", HARM_NONE },
		{ "wal_receiver_status_interval=0x0", HARM_FAULT },
		{ "wal_receiver_status_interval=0xa", HARM_NONE },
		{ "wal_sender_timeout=60", HARM_RISK },
		{ "wal_sender_timeout=0", HARM_NONE },
		{ "pre_auth_delay=1min", HARM_FAULT },
		{ "max_wal_senders=1", HARM_FAULT },
		{ "max_wal_senders=2", HARM_RISK },
		{ "max_wal_senders=3", HARM_NONE },
		{ "max_replication_slots=0", HARM_FATAL },
		{ "max_replication_slots=1", HARM_FAULT },
		{ "max_replication_slots=many", HARM_NONE },
		{ "primary_slotname=a", HARM_RISK },
		{ "max_locks_per_transaction=0377", HARM_FAULT },
		{ "max_locks_per_transaction=0400", HARM_NONE },
		{ "max_locks_per_transaction=1000000", HARM_FATAL },
		{ "max_prepared_transactions=0", HARM_RISK },
		{ "max_connections=200000", HARM_FATAL },
		{ "shared_buffers=5GB", HARM_NONE },
		{ "shared_buffers=5GB\nwal_buffers=524288", HARM_FATAL },
		{ "enable_huge_pages=on", HARM_NONE },
		{ "enable_huge_pages=on\nshared_buffers=1GB", HARM_FATAL },
		{ "dolphin_server_port=5433", HARM_NONE },
		{ "dolphin_server_port=5433\nenable_dolphin_proto=1",
		    HARM_RISK },
		{ "walwriter_cpu_bind=3", HARM_NONE },
		{ "walwriter_cpu_bind=4", HARM_FATAL },
		{ "enable_huge_pages=on\nshared_buffers=900MB", HARM_RISK },
		{ POOL "1", HARM_FAULT },
		{ POOL "'1,1'", HARM_NONE },
		{ "thread_pool_attr=unused", HARM_NONE },
		{ POOL "'16,2,(cpubind:0,3-1)'", HARM_NONE },
		{ POOL "'16,2,(cpubind:0,4-1)'", HARM_FATAL },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		configure(rows[i].lines);
		CHECK(has_grade(rows[i].lines, rows[i].grade));
	}
}

static void
fatal_values_are_those_of_the_real_server(void)
{
	const char *rest = capture("trial-starts");
	char outcome[8], settings[256], lines[512];
	struct text_line line;

	CHECK(text_next_line(&rest, &line));
	while (text_next_line(&rest, &line)) {
		CHECK_EQ(
		    sscanf(line.at, "%7s %255[^\n]", outcome, settings), 2);
		snprintf(
		    lines, sizeof(lines), "enable_thread_pool=on;%s", settings);
		for (char *at = lines; (at = strchr(at, ';')) != NULL;)
			*at = '\n';
		configure(lines);
		facts.huge_bytes = 0;
		CHECK(has_grade(lines,
		    strcmp(outcome, "fails") == 0 ? HARM_FATAL : HARM_NONE));
	}
}

static void
only_a_certain_failure_is_fatal(void)
{
	configure(POOL
	    "'16,2,(cpubind:0-255)'\nenable_huge_pages=on\nshared_buffers=9GB");
	facts.processors.ncpus = 0;
	facts.knows_huge_pages = false;
	facts.overcommits = true;
	CHECK_EQ(first_grade(), HARM_RISK);
	facts.memory_bytes = 0;
	CHECK_EQ(first_grade(), HARM_NONE);
	facts.segment_bytes = GB;
	CHECK_EQ(first_grade(), HARM_FATAL);
}

static void
a_hot_standby_needs_the_running_servers_wal_level(void)
{
	configure("hot_standby=on\nwal_level=hot_standby");
	CHECK_EQ(first_grade(), HARM_NONE);
	setting_table_assign_running(&facts, "wal_level", "archive");
	CHECK_EQ(first_grade(), HARM_FAULT);
}

static bool
may_change(const char *from, const char *to)
{
	static struct setting_facts before;

	configure(from);
	before = facts;
	configure(to);
	return decide_setting_may_change(&before, &facts, &why);
}

static void
a_change_answers_only_for_its_own_harm(void)
{
	CHECK(may_change("fsync=off", "fsync=off\nshared_buffers=1GB"));
	CHECK(may_change("fsync=off", "fsync=on"));
	CHECK(may_change("standby_shared_buffers_fraction=1",
	    "standby_shared_buffers_fraction=0.3"));
	CHECK(!may_change("max_wal_senders=1", "max_wal_senders=2"));
	CHECK(!may_change("full_page_writes=off",
	    "full_page_writes=off\nenable_incremental_checkpoint=off"));
	CHECK_HAS(why.text, "full_page_writes is off");
}

static void
a_refusal_says_whether_a_standby_keeps_its_value(void)
{
	CHECK(decide_setting_may_set("dolphin_server_port", "3306", &why));
	CHECK(decide_setting_may_set(
	    "enable_access_server_directory", "on", &why));
	CHECK(!decide_setting_may_set("log_directory", "a", &why));
	CHECK_HAS(why.text, "belongs to a single node");
	CHECK(!decide_setting_may_set("unix_socket_directory", "/a", &why));
	CHECK_HAS(why.text, "copies the primary's value");
	CHECK(!decide_setting_may_set("enable_thread_pool", "N", &why));
}

CHECK_CASES(values_are_graded_in_every_spelling,
    fatal_values_are_those_of_the_real_server, only_a_certain_failure_is_fatal,
    a_hot_standby_needs_the_running_servers_wal_level,
    a_change_answers_only_for_its_own_harm,
    a_refusal_says_whether_a_standby_keeps_its_value)
