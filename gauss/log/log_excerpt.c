/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/log/log_excerpt.h"

#include <ctype.h>
#include <iconv.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "gauss/log/log_line.h"
#include "gauss/log/server_log.h"
#include "lib/text.h"

#define MESSAGE_MAX  2048
#define COPY_COMMAND "BASE_BACKUP"
#define MASK         "..."

/*
 * A log line is selected as the explanation of a problem only if it has one of
 * the keywords for that problem (enum log_subject).
 */

static const char *const stream_words[] = { "wal", "xlog", "stream", "replicat",
	"primary", "standby", "remote server", "redo", "recovery", "checkpoint",
	"timeline", "slot", "control file", "memory", "space", "could not open",
	"could not write", "could not bind", "could not create", NULL };
static const char *const login_words[] = { "too many", "memory", "thread",
	"fork", "audit", "space", "could not open", "could not accept", NULL };
static const char *const archive_words[] = { "archiv", NULL };
static const char *const copy_words[] = { "backup", "wal_senders",
	"replication", "could not open", "could not read", "could not stat",
	"requested WAL", "memory", NULL };
static const char *const failure_words[] = { "could not", "cannot", "can not",
	"fail", "invalid", "incorrect", "timeout", "timed out", NULL };
/* These messages only result from a start or a stop, and explain nothing. */
static const char *const noise_words[] = { "the database system is",
	"administrator command", "terminating connection",
	"could not init archive slot", NULL };

/*
 * Returns true if the message contains one of the words. Ignores everything
 * from the first quote on, because a client may have supplied that text.
 */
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

static const char *const *
words_of(enum log_subject subject)
{
	if (subject == LOG_SUBJECT_STREAM)
		return stream_words;
	if (subject == LOG_SUBJECT_COPY)
		return copy_words;
	return subject == LOG_SUBJECT_LOGIN ? login_words : archive_words;
}

/*
 * Rates how well a log line explains a problem with `subject`. Higher is
 * better, and 0 means that the line explains nothing.
 */
static unsigned
rank_of(const struct log_line *line, enum log_subject subject)
{
	if (line->level == LOG_LEVEL_PANIC && subject == LOG_SUBJECT_STREAM)
		return LOG_LEVEL_PANIC;
	if (line->level < (subject == LOG_SUBJECT_COPY ? LOG_LEVEL_ERROR
						       : LOG_LEVEL_LOG) ||
	    !has_any_word(line->message, words_of(subject)) ||
	    has_any_word(line->message, noise_words))
		return 0;
	/*
	 * Ignore messages about a client's session, because no client takes
	 * part in a standby's replay or in archiving.
	 */
	if (line->is_of_session &&
	    (subject == LOG_SUBJECT_STREAM || subject == LOG_SUBJECT_ARCHIVE))
		return 0;
	if ((line->level == LOG_LEVEL_LOG || subject == LOG_SUBJECT_ARCHIVE) &&
	    !has_any_word(line->message, failure_words))
		return 0;
	return line->level == LOG_LEVEL_FATAL ? LOG_LEVEL_ERROR : line->level;
}

/* Returns true if a STATEMENT line follows the message. The replication command
 * BASE_BACKUP does not count as a statement. */
static bool
is_about_statement(struct log_reader ahead)
{
	struct log_line line = { .level = LOG_LEVEL_DETAIL };

	/*
	 * Skip the message's detail lines, of which the server writes only a
	 * few.
	 */
	for (unsigned n = 0; n < 8 && line.level == LOG_LEVEL_DETAIL; n++)
		if (!log_line_next(&ahead, &line))
			return false;
	return line.level == LOG_LEVEL_STATEMENT &&
	       !text_starts(line.message, COPY_COMMAND);
}

const char *
log_excerpt_select(
    char *text, const char *prefix, enum log_subject subject, int64_t within_s)
{
	const char *best = NULL, *output = NULL;
	struct log_reader reader;
	struct log_line line;
	unsigned best_rank = 1;

	log_line_begin(&reader, text, prefix);
	while (log_line_next(&reader, &line)) {
		const char *joined =
		    line.label == line.text && subject == LOG_SUBJECT_ARCHIVE
			? log_line_find_joined(line.text)
			: NULL;
		const char *message;
		unsigned rank;

		if (joined != NULL) {
			output = line.text;
			line = log_line_parse(&reader, joined);
			text[joined - text] = '\0';
			if (log_line_parse(&reader, output).level !=
			    LOG_LEVEL_RAW)
				output = NULL;
		}
		rank = rank_of(&line, subject);
		message = line.label;
		/* The archive_command's own output is more useful than the
		 * server's message with its exit code. */
		if (rank > 0 && subject == LOG_SUBJECT_ARCHIVE &&
		    output != NULL) {
			message = output;
			rank = LOG_LEVEL_PANIC;
		}
		output = line.level == LOG_LEVEL_RAW ? line.text : NULL;
		if (rank < best_rank ||
		    (line.time_s != 0 &&
			line.time_s < reader.last_s - within_s) ||
		    is_about_statement(reader))
			continue;
		best = message;
		best_rank = rank;
	}
	return best;
}

/*
 * Masking secrets in the selected line.
 */

static const char *const secret_words[] = { "passw", "pwd", "secret", "token",
	NULL };
/* These words follow "password" in messages that contain no password. */
#define AFTER_PASSWORD "authentication for is was supplied"

/* Appends a quotation, masked unless it is a path or a name that the server has
 * put in double quotes. Text after a colon or "near" is a value, not a name.
 * Returns the length of the quotation. */
static size_t
mask_quotation(const char *message, const char *at, char *line, size_t size)
{
	const char *close = strchr(at + 1, *at);
	size_t n = close == NULL ? strlen(at + 1) : (size_t)(close - at - 1);
	size_t before = (size_t)(at - message);
	bool is_value = (before >= 2 && strncmp(at - 2, ": ", 2) == 0) ||
			(before >= 5 && strncmp(at - 5, "near ", 5) == 0);
	bool is_kept = close != NULL &&
		       strspn(at + 1, TEXT_ALNUM "_./:-") >= n &&
		       (at[1] == '/' || (*at == '"' && !is_value));

	(void)text_append(line, size, "%c%.*s%c", *at,
	    is_kept ? (int)n : (int)strlen(MASK), is_kept ? at + 1 : MASK, *at);
	return n + (close == NULL ? 1 : 2);
}

/*
 * Copies the message and masks its quoted values. An apostrophe within a word
 * does not count as a quote.
 */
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

/* Keeps only the first two settings of a connection string, its host and port,
 * to leave room for the error that follows them. */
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
 * Converts a message to UTF-8. Returns false if it is invalid in this charset.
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
	/*
	 * Convert at most half a buffer of input. The result then fits, because
	 * no character grows to more than twice its length in UTF-8.
	 */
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
	char converted[MESSAGE_MAX], prefix[CONF_VALUE_MAX];
	const char *message = NULL;
	time_t now = time(NULL), written;

	ret_line[0] = '\0';
	server_log_read_prefix(instance, prefix);
	if (server_log_read_tail(
		instance, now - within_s, text, sizeof(text), &written))
		message = log_excerpt_select(text, prefix, subject,
		    within_s - (written < now ? now - written : 0));
	if (message == NULL)
		return;
	if (convert_text("UTF-8", message, converted) ||
	    convert_text("GB18030", message, converted))
		message = converted;
	log_excerpt_mask(message, ret_line, LOG_EXCERPT_MAX);
}
