/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/dispatch/request_handler.h"

#include <string.h>

#include "keeper/dispatch/all_databases.h"
#include "keeper/dispatch/server.h"
#include "keeper/features/handover/drain_run.h"
#include "keeper/services/database/database_list.h"
#include "protocol/request.h"
#include "protocol/requests.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"

static struct keeper keeper;

#define MEMBER 1000 /* a user who is in haclient */

static char text[ANSWER_TEXT_MAX];
static struct answer answer;
static uid_t client;

static void
ask(enum request_kind kind, const char *database)
{
	static const struct request_registration of = {
		.datadir = "/nonexistent/data", .gausshome = "/nonexistent/home"
	};
	static struct request_frame frame;
	struct request request = {
		.kind = kind, .database = database, .registration = &of
	};

	if (kind == REQUEST_GRANT_ASK)
		request.grant.deadline_ms = 1000;
	CHECK(
	    request_get(&frame, request_put(&request, &frame, NULL), &request));
	memset(&answer, 0, sizeof(answer));
	request_handler_answer(&keeper, client, &request, &answer, text);
}

static void
begin(void)
{
	lone_keeper_init(&keeper, NO_DIRECTORY);
	lone_keeper_lease(&keeper);
	databases_init(&keeper);
}

static void
a_database_that_nobody_registered_is_unknown(void)
{
	begin();
	ask(REQUEST_GRANT_ASK, "db");
	CHECK_EQ(answer.kind, ANSWER_REFUSED);
	CHECK_HAS(answer.why.text, "no such database");
	ask(REQUEST_STATUS, "db");
	CHECK(IS_EQ(answer.kind, ANSWER_REFUSED) && IS_EQ(answer.ntext, 0));
	ask((enum request_kind)99, "db");
	CHECK_EQ(answer.kind, ANSWER_REFUSED);
	CHECK(databases_at(&keeper, 0) == NULL);
}

static void
a_missing_directory_is_reported_and_the_database_stays_known(void)
{
	begin();
	ask(REQUEST_REGISTER, "db");
	CHECK_EQ(answer.kind, ANSWER_REFUSED);
	CHECK_HAS(answer.why.text, "/nonexistent");
	CHECK(databases_find(&keeper, "db") != NULL);
}

static void
a_name_that_is_none_is_not_registered(void)
{
	begin();
	ask(REQUEST_REGISTER, "../x");
	CHECK_EQ(answer.kind, ANSWER_REFUSED);
	CHECK(databases_at(&keeper, 0) == NULL);
}

static void
databases_beyond_the_limit_are_refused(void)
{
	char name[16];

	begin();
	for (int i = 0; i < DATABASES_MAX; i++) {
		snprintf(name, sizeof(name), "db%d", i);
		CHECK(databases_add(&keeper, name, moment_now()) != NULL);
	}
	ask(REQUEST_REGISTER, "one-more");
	CHECK_EQ(answer.kind, ANSWER_REFUSED);
	ask(REQUEST_STATUS, "");
	CHECK(IS_EQ(answer.kind, ANSWER_DONE) && IS_GT(answer.ntext, 0));
	CHECK(IS_MEM(text, "{\"node\":", 8));
	CHECK_EQ(text[answer.ntext - 1], '}');
}

static void
nothing_was_asked_means_no_grant(void)
{
	begin();
	ask(REQUEST_REGISTER, "db");
	ask(REQUEST_GRANT_STATE, "db");
	CHECK(IS_EQ(answer.kind, ANSWER_NO_GRANT) && IS_EQ(answer.term, 0));
	ask(REQUEST_GRANT_ASK, "db");
	CHECK_EQ(answer.kind, ANSWER_WAITING);
	CHECK_HAS(answer.why.text, "no majority");
	ask(REQUEST_GRANT_OVER, "db");
	ask(REQUEST_PAUSE, "db");
	CHECK_EQ(answer.kind, ANSWER_REFUSED);
}

/* The database is registered already. */
static struct observer *
see_standby(void)
{
	struct observer *observer = &databases_find(&keeper, "db")->observer;

	observer->pid = 4711;
	observer->is_seen = true;
	observer->seen.run = 1;
	observer->seen.state.role = ROLE_STANDBY;
	observer->observed_at = moment_now();
	return observer;
}

/* An agent that gets it need not ask the server itself. */
static void
the_server_is_described_by_a_recent_observation(void)
{
	struct observer *observer;
	struct seen_server seen;

	begin();
	ask(REQUEST_REGISTER, "db");
	ask(REQUEST_SERVER, "db");
	CHECK(IS_EQ(answer.kind, ANSWER_REFUSED) && IS_EQ(answer.ntext, 0));
	observer = see_standby();
	ask(REQUEST_SERVER, "db");
	CHECK(IS_EQ(answer.kind, ANSWER_DONE) &&
	      IS_EQ(answer.ntext, sizeof(seen)));
	memcpy(&seen, text, sizeof(seen));
	CHECK(IS_EQ(seen.pid, 4711) && IS_EQ(seen.state.role, ROLE_STANDBY));
	observer->observed_at = moment_after(moment_now(), -5000);
	ask(REQUEST_SERVER, "db");
	CHECK_EQ(answer.kind, ANSWER_REFUSED);
}

static void
only_a_sound_primary_is_worth_a_checkpoint_before_it_is_stopped(void)
{
	struct database *database;
	struct observer *observer;

	begin();
	ask(REQUEST_REGISTER, "db");
	ask(REQUEST_CHECKPOINT, "");
	CHECK_EQ(answer.kind, ANSWER_DONE);
	database = databases_find(&keeper, "db");
	observer = see_standby();
	observer->has_worker = true;
	ask(REQUEST_CHECKPOINT, "db");
	CHECK_EQ(answer.kind, ANSWER_DONE);
	observer->seen.state.role = ROLE_PRIMARY;
	strcpy(database->registration.sick, "its disk fails");
	ask(REQUEST_CHECKPOINT, "db");
	CHECK_EQ(answer.kind, ANSWER_DONE);
	database->registration.sick[0] = '\0';
	observer->observed_at = moment_after(moment_now(), -5000);
	ask(REQUEST_CHECKPOINT, "db");
	CHECK_EQ(answer.kind, ANSWER_DONE);
	observer->observed_at = moment_now();
	ask(REQUEST_CHECKPOINT, "db");
	CHECK_EQ(answer.kind, ANSWER_DONE);
	database->view.phase = VIEW_ACTIVE;
	database->view.group.nnodes = 1;
	database->view.verdict.quorate = true;
	CHECK(view_is_active(&database->view));
	ask(REQUEST_CHECKPOINT, "another");
	CHECK_EQ(answer.kind, ANSWER_DONE);
	observer->login_hangs = true;
	ask(REQUEST_CHECKPOINT, "db");
	CHECK_EQ(answer.kind, ANSWER_DONE);
	observer->login_hangs = false;
	CHECK_EQ(database->checkpoint_run.begun_at.ms, 0);
	/* No loop runs here, so it ends at once. An update of the record does
	 * not matter, for the first request or for a repeated one. */
	database->view.updating = true;
	CHECK(view_record(&database->view) == NULL);
	ask(REQUEST_CHECKPOINT, "db");
	CHECK_NE(database->checkpoint_run.begun_at.ms, 0);
	CHECK_NE(database->checkpoint_run.ended_at.ms, 0);
	ask(REQUEST_CHECKPOINT, "db");
	CHECK_EQ(answer.kind, ANSWER_DONE);
	observer->has_worker = false;
}

static bool
is_allowed(uid_t uid, uint32_t kind)
{
	begin();
	client = uid;
	ask((enum request_kind)kind, "db");
	return strcmp(answer.why.text, "only root may ask that") != 0;
}

static void
every_kind_of_request_has_a_handler(void)
{
	for (uint32_t kind = 0; kind <= REQUEST_SWITCHOVER_TRIAL + 1; kind++) {
		begin();
		ask((enum request_kind)kind, "db");
		CHECK_EQ(strstr(answer.why.text,
			     "does not know this request") == NULL,
		    kind >= REQUEST_REGISTER &&
			kind <= REQUEST_SWITCHOVER_TRIAL);
	}
}

static void
requests_are_allowed_by_the_callers_group(void)
{
	for (uint32_t kind = 0; kind <= REQUEST_SWITCHOVER_TRIAL + 1; kind++) {
		CHECK(is_allowed(0, kind));
		CHECK_EQ(is_allowed(MEMBER, kind),
		    kind == REQUEST_STATUS || kind == REQUEST_HISTORY ||
			kind == REQUEST_SWITCHOVER ||
			kind == REQUEST_SWITCHOVER_TRIAL ||
			kind == REQUEST_PAUSE || kind == REQUEST_DRAIN);
	}
}

CHECK_CASES(a_database_that_nobody_registered_is_unknown,
    a_missing_directory_is_reported_and_the_database_stays_known,
    a_name_that_is_none_is_not_registered,
    databases_beyond_the_limit_are_refused, nothing_was_asked_means_no_grant,
    the_server_is_described_by_a_recent_observation,
    only_a_sound_primary_is_worth_a_checkpoint_before_it_is_stopped,
    every_kind_of_request_has_a_handler,
    requests_are_allowed_by_the_callers_group)
