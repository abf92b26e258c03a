/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/log_excerpt.h"

#include <ctype.h>
#include <iconv.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "gauss/files/server_log.h"
#include "lib/text.h"

#define MESSAGE_MAX 2048
#define MASK        "..."

/*
 * The selection.
 */

enum level {
	LEVEL_RAW, /* the output of a program, such as the archive_command */
	LEVEL_DETAIL,
	LEVEL_STATEMENT, /* it shows that the message is about a statement */
	LEVEL_LOG,
	LEVEL_WARNING,
	LEVEL_ERROR,
	LEVEL_PANIC,
};

static const struct {
	const char *label;
	enum level level;
} labels[] = {
	{ "CONTEXT:  xlog redo", LEVEL_DETAIL },
	{ "CONTEXT:  WAL redo", LEVEL_DETAIL },
	{ "CONTEXT: ", LEVEL_STATEMENT },
	{ "STATEMENT: ", LEVEL_STATEMENT },
	{ "QUERY: ", LEVEL_STATEMENT },
	{ "LOG:  statement: ", LEVEL_DETAIL },
	{ "LOG:  duration: ", LEVEL_DETAIL },
	{ "LOG:  execute ", LEVEL_DETAIL },
	{ "DETAIL: ", LEVEL_DETAIL },
	{ "HINT: ", LEVEL_DETAIL },
	{ "LOCATION: ", LEVEL_DETAIL },
	{ "BACKTRACELOG: ", LEVEL_DETAIL },
	{ "CAUSE: ", LEVEL_DETAIL },
	{ "ACTION: ", LEVEL_DETAIL },
	{ "NOTICE: ", LEVEL_DETAIL },
	{ "INFO: ", LEVEL_DETAIL },
	{ "DEBUG", LEVEL_DETAIL },
	{ "LOG: ", LEVEL_LOG },
	{ "WARNING: ", LEVEL_WARNING },
	{ "ERROR: ", LEVEL_ERROR },
	{ "FATAL: ", LEVEL_ERROR },
	{ "PANIC: ", LEVEL_PANIC },
};

struct log_line {
	const char *message; /* from its label on */
	enum level level;
	int64_t time_s; /* 0: not known */
};

/* Only differences are used, so every month may have 31 days: at a month's end
 * a line seems older than it is. */
static int64_t
time_of(const char *line)
{
	unsigned year, month, day, hour, minute, second;

	if (!isdigit((unsigned char)line[0]) ||
	    sscanf(line, "%4u-%2u-%2u %2u:%2u:%2u", &year, &month, &day, &hour,
		&minute, &second) != 6)
		return 0;
	return (((int64_t)year * 12 + month) * 31 + day) * 86400 +
	       (int64_t)hour * 3600 + (int64_t)minute * 60 + second;
}

/* The first label counts, because a statement may contain others. */
static struct log_line
parse_line(const char *line)
{
	struct log_line parsed = { NULL, LEVEL_RAW, time_of(line) };

	for (size_t i = 0; i < sizeof(labels) / sizeof(labels[0]); i++) {
		const char *at = strstr(line, labels[i].label);

		if (at == NULL ||
		    (parsed.message != NULL && at >= parsed.message))
			continue;
		parsed.message = at;
		parsed.level = labels[i].level;
	}
	/* A message whose label is translated could be a statement. */
	if (parsed.message == NULL &&
	    (parsed.time_s != 0 || strstr(line, ":  ") != NULL))
		parsed.level = LEVEL_DETAIL;
	if (parsed.message == NULL)
		parsed.message = line;
	return parsed;
}

static const char *const stream_words[] = { "wal", "xlog", "stream", "replicat",
	"primary", "standby", "remote server", "redo", "recovery", "checkpoint",
	"timeline", "slot", "control file", "memory", "space", "could not open",
	"could not write", "could not bind", "could not create", NULL };
static const char *const login_words[] = { "too many", "memory", "thread",
	"fork", "audit", "space", "could not open", "could not accept", NULL };
static const char *const archive_words[] = { "archiv", NULL };
static const char *const failure_words[] = { "could not", "cannot", "can not",
	"fail", "invalid", "incorrect", "timeout", "timed out", NULL };
/* Consequences of a start or a stop. */
static const char *const noise_words[] = { "the database system is",
	"administrator command", "terminating connection", NULL };

/* Quoted text may be a client's, and does not count. */
static bool
has_any_word(const char *message, const char *const *words)
{
	size_t n = strcspn(message, "\"'");

	for (; *words != NULL; words++) {
		const char *at = strcasestr(message, *words);

		if (at != NULL && at < message + n)
			return true;
	}
	return false;
}

/* Returns 0 for a line that explains nothing. */
static unsigned
rank_of(const struct log_line *line, enum log_subject subject)
{
	const char *const *words = subject == LOG_SUBJECT_STREAM ? stream_words
				   : subject == LOG_SUBJECT_LOGIN
				       ? login_words
				       : archive_words;

	if (line->level == LEVEL_PANIC && subject == LOG_SUBJECT_STREAM)
		return LEVEL_PANIC;
	if (line->level < LEVEL_LOG || !has_any_word(line->message, words) ||
	    has_any_word(line->message, noise_words))
		return 0;
	if ((line->level == LEVEL_LOG || subject == LOG_SUBJECT_ARCHIVE) &&
	    !has_any_word(line->message, failure_words))
		return 0;
	return line->level;
}

/* Returns the next line that is no continuation, or NULL. */
static const char *
next_line(const char **rest, const char *end)
{
	while (*rest < end) {
		const char *line = *rest;

		*rest += strlen(line) + 1;
		if (line[0] != '\0' && !isspace((unsigned char)line[0]))
			return line;
	}
	return NULL;
}

static bool
is_about_statement(const char *rest, const char *end)
{
	const char *line;
	enum level level = LEVEL_DETAIL;

	/* The server writes only a few details for one message. */
	for (unsigned n = 0; n < 8 && level == LEVEL_DETAIL &&
			     (line = next_line(&rest, end)) != NULL;
	     n++)
		level = parse_line(line).level;
	return level == LEVEL_STATEMENT;
}

/* Returns the last time in the text. */
static int64_t
split_lines(char *text)
{
	int64_t last_s = 0;
	const char *line;

	while ((line = strsep(&text, "\n")) != NULL)
		if (time_of(line) != 0)
			last_s = time_of(line);
	return last_s;
}

/* openGauss logs the stderr of the archive_command without its last newline
 * (gs_popen_security), so the next message continues that line.  Returns the
 * start of such a message, or NULL. */
static const char *
find_joined_message(const char *line)
{
	for (const char *at = line; *at != '\0'; at++)
		if (strspn(at, "0123456789") == 4 && time_of(at) != 0)
			return at > line ? at : NULL;
	return NULL;
}

const char *
log_excerpt_select(char *text, enum log_subject subject, int64_t within_s)
{
	const char *end = text + strlen(text), *rest = text, *best = NULL;
	int64_t last_s = split_lines(text), oldest_s = last_s - within_s;
	const char *line, *output = NULL;
	unsigned best_rank = 1;

	while ((line = next_line(&rest, end)) != NULL) {
		/* With another log_line_prefix, any time is within a line. */
		const char *joined =
		    last_s != 0 && subject == LOG_SUBJECT_ARCHIVE
			? find_joined_message(line)
			: NULL;
		struct log_line parsed =
		    parse_line(joined != NULL ? joined : line);
		unsigned rank = rank_of(&parsed, subject);
		const char *message = parsed.message;

		if (joined != NULL) {
			text[joined - text] = '\0';
			output =
			    parse_line(line).level == LEVEL_RAW ? line : NULL;
		}
		/* The command's own error says more than its exit code. */
		if (rank > 0 && subject == LOG_SUBJECT_ARCHIVE &&
		    output != NULL) {
			message = output;
			rank = LEVEL_PANIC;
		}
		output = parsed.level == LEVEL_RAW ? line : NULL;
		if (rank < best_rank ||
		    (parsed.time_s != 0 && parsed.time_s < oldest_s) ||
		    is_about_statement(rest, end))
			continue;
		best = message;
		best_rank = rank;
	}
	return best;
}

/*
 * The masking.
 */

static const char *const secret_words[] = { "passw", "pwd", "secret", "token",
	NULL };
/* These follow "password" in messages that contain none. */
#define AFTER_PASSWORD "authentication for is was supplied"

static bool
is_name(const char *at, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!isalnum((unsigned char)at[i]) &&
		    strchr("_./:-", at[i]) == NULL)
			return false;
	return true;
}

/* Keeps paths, and the names that the server puts in double quotes. A value
 * follows a colon or "near". Returns the length of the quotation. */
static size_t
mask_quotation(const char *message, const char *at, char *line, size_t size)
{
	const char *close = strchr(at + 1, *at);
	size_t n = close == NULL ? strlen(at + 1) : (size_t)(close - at - 1);
	size_t before = (size_t)(at - message);
	bool is_value = (before >= 2 && strncmp(at - 2, ": ", 2) == 0) ||
			(before >= 5 && strncmp(at - 5, "near ", 5) == 0);
	bool is_kept = close != NULL && is_name(at + 1, n) &&
		       (at[1] == '/' || (*at == '"' && !is_value));

	(void)text_append(line, size, "%c%.*s%c", *at,
	    is_kept ? (int)n : (int)strlen(MASK), is_kept ? at + 1 : MASK, *at);
	return n + (close == NULL ? 1 : 2);
}

/* An apostrophe within a word begins no quotation. */
static void
mask_quotations(const char *message, char *ret_line, size_t size)
{
	ret_line[0] = '\0';
	for (const char *at = message; *at != '\0';) {
		size_t control = text_control_length(at);
		bool is_in_word = at > message &&
				  isalpha((unsigned char)at[-1]) &&
				  islower((unsigned char)at[1]) &&
				  (at[2] == ' ' || at[2] == '\0');

		if (*at == '"' || (*at == '\'' && !is_in_word)) {
			at += mask_quotation(message, at, ret_line, size);
			continue;
		}
		(void)text_append(
		    ret_line, size, "%c", control > 0 ? ' ' : *at);
		at += control > 0 ? control : 1;
	}
}

static bool
announces_secret(const char *word)
{
	size_t n = strcspn(word, ":=");

	return has_any_word(word, secret_words) &&
	       strpbrk(word, "/,") == NULL &&
	       (word[n] == '\0' || word[n + 1] == '\0');
}

/* Appends a word without the value of a secret or the user of a URL. */
static void
add_word(const char *word, char *line, size_t size)
{
	const char *scheme = strstr(word, "://"), *host = strrchr(word, '@');
	const char *value = strchr(word, '=');

	if (value != NULL && has_any_word(word, secret_words))
		(void)text_append(
		    line, size, "%.*s=" MASK, (int)(value - word), word);
	else if (scheme != NULL && host != NULL && host > scheme)
		(void)text_append(line, size, "%.*s://" MASK "%s",
		    (int)(scheme - word), word, host);
	else
		(void)text_append(line, size, "%s", word);
}

/* Of a connection string, host and port are enough: the reason follows it. */
void
log_excerpt_mask(const char *message, char *ret_line, size_t size)
{
	char words[MESSAGE_MAX], *rest = words;
	unsigned nsettings = 0;
	bool is_secret = false;
	const char *word;

	mask_quotations(message, words, sizeof(words));
	ret_line[0] = '\0';
	while ((word = strsep(&rest, " ")) != NULL) {
		if (word[0] == '\0')
			continue;
		nsettings = strchr(word, '=') != NULL ? nsettings + 1 : 0;
		if (nsettings > 2)
			continue;
		if (ret_line[0] != '\0')
			(void)text_append(ret_line, size, " ");
		if (is_secret && !text_has_word(AFTER_PASSWORD, word))
			(void)text_append(ret_line, size, MASK);
		else
			add_word(word, ret_line, size);
		is_secret = announces_secret(word) ||
			    (is_secret && strcmp(word, "=") == 0);
	}
}

/*
 * The reading.
 */

static bool
convert_text(const char *charset, const char *from, char to[MESSAGE_MAX])
{
	iconv_t converter = iconv_open("UTF-8", charset);
	char copy[MESSAGE_MAX], *in = copy;
	size_t nin, nout = MESSAGE_MAX - 1;
	bool ok;

	/* NOLINTNEXTLINE(performance-no-int-to-ptr) */
	if (converter == (iconv_t)-1)
		return false;
	/* No character grows to more than twice its length. */
	snprintf(copy, MESSAGE_MAX / 2, "%s", from);
	nin = strlen(copy);
	ok = iconv(converter, &in, &nin, &to, &nout) != (size_t)-1 || nin < 4;
	*to = '\0';
	(void)iconv_close(converter);
	return ok;
}

/* The messages of a server in a Chinese locale may be in GBK. Bytes that remain
 * invalid become question marks in the status. */
void
log_excerpt_read(const struct instance *instance, enum log_subject subject,
    int64_t within_s, char ret_line[LOG_EXCERPT_MAX])
{
	static char text[65536];
	char converted[MESSAGE_MAX];
	const char *message = NULL;
	time_t now = time(NULL), written;

	ret_line[0] = '\0';
	if (server_log_read_tail(
		instance, now - within_s, text, sizeof(text), &written))
		message = log_excerpt_select(text, subject,
		    within_s - (written < now ? now - written : 0));
	if (message == NULL)
		return;
	if (convert_text("UTF-8", message, converted) ||
	    convert_text("GB18030", message, converted))
		message = converted;
	log_excerpt_mask(message, ret_line, LOG_EXCERPT_MAX);
}
