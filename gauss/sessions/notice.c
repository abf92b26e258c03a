/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/notice.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "gauss/sessions/session_internal.h"
#include "lib/text.h"
#include "lib/why.h"

#define PREFIX "select 'gaussha-%s "
#define READ                                                                   \
	"select query from pg_stat_activity where usename = session_user"      \
	" and query like 'select ''gaussha-%s %%'"                             \
	" and query_start > now() - interval '3 seconds'"                      \
	" order by query_start desc limit 1"
/*
 * Appended to the statement that posts a notice, to read the application_name
 * of each reader. A separate query is not possible, because the notice must
 * remain the session's last statement.
 */
#define QUESTIONS                                                              \
	", application_name from pg_stat_activity"                             \
	" where usename = session_user"                                        \
	" and application_name like '" NOTICE_READER "%'"                      \
	" and query_start > now() - interval '3 seconds'"                      \
	" order by query_start desc limit 9"

#define WORD_MAX 16

static const struct {
	/*
	 * The word that identifies this enum notice_kind in the statement of
	 * notice_post().
	 */
	const char *word;
	/*
	 * The application_name of a session that calls notice_read(), without
	 * the number that follows it.
	 */
	const char *reader;
} kinds[] = {
	[NOTICE_OF_HOST] = { "region", NOTICE_READER },
	[NOTICE_OF_GUEST] = { "guest", NOTICE_READER "own-" },
};

struct found_notice {
	const char *prefix; /* the text with which the wanted column begins */
	char *text;
	size_t size;
};

static bool
parse_question_row(void *context, const char *const columns[])
{
	const struct found_notice *found = context;
	const char *question =
	    columns[1] == NULL ? NULL : text_behind(columns[1], found->prefix);

	if (question != NULL && isdigit((unsigned char)question[0]))
		text_append(found->text, found->size, "%s ", question);
	return true;
}

bool
notice_post(struct session *session, enum notice_kind kind,
    struct moment deadline, const char *text, char *ret_questions, size_t size,
    struct why *why)
{
	char sql[sizeof(PREFIX) + WORD_MAX + WHY_MAX + sizeof(QUESTIONS)];
	struct found_notice found = { kinds[kind].reader, ret_questions, size };

	if (strpbrk(text, "'\\") != NULL || strlen(text) >= WHY_MAX)
		return why_fail(why, "this is no notice: %.64s", text);
	snprintf(sql, sizeof(sql), PREFIX "%s'%s", kinds[kind].word, text,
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
	const struct found_notice *found = context;
	const char *text =
	    columns[0] == NULL ? NULL : text_behind(columns[0], found->prefix);

	if (text == NULL)
		return false;
	snprintf(
	    found->text, found->size, "%.*s", (int)strcspn(text, "'"), text);
	return true;
}

bool
notice_read(struct session *session, enum notice_kind kind,
    struct moment deadline, uint64_t question, char *ret_text, size_t size,
    struct why *why)
{
	char prefix[sizeof(PREFIX) + WORD_MAX],
	    sql[sizeof(READ) + WORD_MAX + 80];
	struct found_notice found = { prefix, ret_text, size };

	ret_text[0] = '\0';
	snprintf(prefix, sizeof(prefix), PREFIX, kinds[kind].word);
	snprintf(sql, sizeof(sql), READ, kinds[kind].word);
	/* Send both statements in one round trip, because the link may be
	 * slow. */
	if (question != 0)
		TEXT_APPEND(sql, "; set application_name = '%s%" PRIu64 "'",
		    kinds[kind].reader, question);
	if (question != 0 ? !session_ask_once(session, deadline, sql, 1,
				parse_text_row, &found, why)
			  : !session_ask(session, deadline, sql, 1,
				parse_text_row, &found, why))
		return false;
	if (ret_text[0] != '\0')
		return true;
	return why_fail(why,
	    "its keeper has no majority or no parameter regions, or track_activities is off");
}
