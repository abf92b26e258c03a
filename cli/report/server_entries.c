/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/server_entries.h"

#include <glib.h>
#include <string.h>

#include "cli/report/redact.h"
#include "gauss/log/log_excerpt.h"
#include "gauss/log/log_line.h"

#define LABEL_END ":  "

/* Of a session's message, only these phrases are copied. */
static const char *const phrases[] = { "could not open", "could not read",
	"could not write", "could not extend", "could not fsync",
	"could not send", "could not receive", "No space left on device",
	"Input/output error", "No such file or directory", "Permission denied",
	"Too many open files", "Connection reset by peer", "invalid page",
	"page verification failed", "out of memory",
	"memory is temporarily unavailable", "too many clients",
	"Too many clients", "requested WAL segment", "has already been removed",
	"walsender", "standby", "replication", "timeout", "deadlock detected",
	"terminating connection", "canceling statement",
	"conflict with recovery", "read-only transaction",
	"the database system is", "starting up", "shutting down",
	"no pg_hba.conf entry", "Invalid username/password", "SSL",
	"duplicate key", "syntax error" };

static void
put_phrases(const char *message, GString *out)
{
	g_string_append(out, REDACT_MARK);
	for (size_t i = 0; i < sizeof(phrases) / sizeof(phrases[0]); i++)
		if (strstr(message, phrases[i]) != NULL)
			g_string_append_printf(out, " [%s]", phrases[i]);
}

static void
put_entry(const struct log_line *line, bool may_be_session, GString *out)
{
	char masked[2048];

	/* With an earlier label, the supposed prefix is part of a message. */
	if (line->level < LOG_LEVEL_LOG ||
	    strstr(line->text, LABEL_END) < line->label)
		return;
	g_string_append_len(out, line->text, line->message - line->text);
	/* SQL cannot raise a PANIC, but exit_on_error makes its errors FATAL.
	 */
	if (may_be_session && line->level != LOG_LEVEL_PANIC) {
		put_phrases(line->message, out);
	} else {
		log_excerpt_mask(line->message, masked, sizeof(masked));
		g_string_append(out, masked);
	}
	g_string_append_c(out, '\n');
}

static void
put_entries(char *text, const char *prefix, GString *out)
{
	/* Without a database or a user, every entry may be a session's. */
	bool is_anonymous =
	    strstr(prefix, "%d") == NULL && strstr(prefix, "%u") == NULL;
	struct log_line entry = { .level = LOG_LEVEL_DETAIL }, line;
	struct log_reader reader;

	log_line_begin(&reader, text, prefix);
	while (log_line_next(&reader, &line)) {
		entry.is_of_session |= line.level == LOG_LEVEL_STATEMENT;
		if (line.level < LOG_LEVEL_LOG)
			continue;
		put_entry(&entry, is_anonymous || entry.is_of_session, out);
		entry = line;
	}
	put_entry(&entry, is_anonymous || entry.is_of_session, out);
}

char *
server_entries_copy(char *text, size_t n, const char *prefix, size_t *ret_n)
{
	GString *out = g_string_new("");

	/* A power cut can leave zeros in the middle of a log. */
	for (size_t i = 0; i < n; i++)
		if (text[i] == '\0')
			text[i] = '\n';
	text[n] = '\0';
	put_entries(text, prefix, out);
	*ret_n = out->len;
	return g_string_free(out, false);
}
