/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/notice.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "gauss/sessions/session_internal.h"
#include "lib/text.h"
#include "lib/why.h"

#define PREFIX "select 'gaussha-region "
#define READ                                                                   \
	"select query from pg_stat_activity where usename = session_user"      \
	" and query like 'select ''gaussha-region %'"                          \
	" and query_start > now() - interval '3 seconds'"                      \
	" order by query_start desc limit 1"
/* A part of the statement that posts, which must remain the last one. */
#define QUESTIONS                                                              \
	", application_name from pg_stat_activity"                             \
	" where usename = session_user"                                        \
	" and application_name like '" NOTICE_READER "%'"                      \
	" and query_start > now() - interval '3 seconds'"                      \
	" order by query_start desc limit 9"

struct found {
	char *text;
	size_t size;
};

static bool
parse_question_row(void *context, const char *const columns[])
{
	const struct found *found = context;
	size_t nprefix = strlen(NOTICE_READER);
	const char *name = columns[1];

	if (name != NULL && strlen(name) > nprefix)
		text_append(found->text, found->size, "%s ", name + nprefix);
	return true;
}

bool
notice_post(struct session *session, struct moment deadline, const char *text,
    char *ret_questions, size_t size, struct why *why)
{
	char sql[sizeof(PREFIX) + WHY_MAX + sizeof(QUESTIONS)];
	struct found found = { ret_questions, size };

	if (strpbrk(text, "'\\") != NULL || strlen(text) >= WHY_MAX)
		return why_fail(why, "this is no notice: %.64s", text);
	snprintf(sql, sizeof(sql), PREFIX "%s'%s", text,
	    ret_questions == NULL ? "" : QUESTIONS);
	if (ret_questions == NULL)
		return session_execute(session, deadline, sql, why);
	ret_questions[0] = '\0';
	return session_ask_once(
	    session, deadline, sql, 2, parse_question_row, &found, why);
}

static bool
parse_text_row(void *context, const char *const columns[])
{
	const struct found *found = context;
	const char *text;

	if (columns[0] == NULL ||
	    strncmp(columns[0], PREFIX, strlen(PREFIX)) != 0)
		return false;
	text = columns[0] + strlen(PREFIX);
	snprintf(
	    found->text, found->size, "%.*s", (int)strcspn(text, "'"), text);
	return true;
}

bool
notice_read(struct session *session, struct moment deadline, uint64_t question,
    char *ret_text, size_t size, struct why *why)
{
	struct found found = { ret_text, size };
	char sql[sizeof(READ) + 80];

	ret_text[0] = '\0';
	/* One round trip: a slow link has little time for a reading. */
	snprintf(sql, sizeof(sql),
	    "%s; set application_name = '" NOTICE_READER "%" PRIu64 "'", READ,
	    question);
	if (question != 0 ? !session_ask_once(session, deadline, sql, 1,
				parse_text_row, &found, why)
			  : !session_ask(session, deadline, READ, 1,
				parse_text_row, &found, why))
		return false;
	if (ret_text[0] != '\0')
		return true;
	return why_fail(why,
	    "its keeper has no majority or no parameter regions, or track_activities is off");
}
