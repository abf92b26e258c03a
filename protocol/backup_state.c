/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/backup_state.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lib/text.h"
#include "lib/why.h"
#include "protocol/properties.h"

/*
 * Introduces the last NAME=VALUE of a property. Its value extends to the end of
 * the text, and may have spaces.
 */
#define FAILURE " failure="

static const char *const events[] = {
	[BACKUP_EVENT_NONE] = "nothing",
	[BACKUP_EVENT_RESTORE] = "restore",
	[BACKUP_EVENT_UPGRADE] = "upgrade",
	[BACKUP_EVENT_TABLESPACE] = "tablespace",
	[BACKUP_EVENT_PROMOTION] = "promotion",
	[BACKUP_EVENT_GAP] = "gap",
};

const char *
backup_property_name(enum backup_property property, const char *database,
    const char *node, char ret_name[BACKUP_TEXT_MAX])
{
	static const char *const kinds[] = {
		[BACKUP_PROPERTY_CONFIG] = "config",
		[BACKUP_PROPERTY_RESULT] = "result",
		[BACKUP_PROPERTY_OPTIONS] = "options",
		[BACKUP_PROPERTY_PROVING] = "proving",
	};

	if (property == BACKUP_PROPERTY_STORAGE)
		snprintf(ret_name, BACKUP_TEXT_MAX,
		    PROPERTY_PREFIX_BACKUP "storage-%.64s-%.128s", database,
		    node);
	else
		snprintf(ret_name, BACKUP_TEXT_MAX,
		    PROPERTY_PREFIX_BACKUP "%s-%.64s", kinds[property],
		    database);
	return ret_name;
}

/*
 * Copies the value of the word NAME=VALUE in `text` to ret_value, or "" if the
 * word is missing or its value does not fit.
 */
static void
read_word(const char *text, const char *name, char *ret_value, size_t size)
{
	const char *end = strstr(text, FAILURE);
	size_t skip = strlen(name) + 1;

	ret_value[0] = '\0';
	while (*text != '\0' && (end == NULL || text < end)) {
		size_t n = strcspn(text, " ");

		if (strncmp(text, name, skip - 1) == 0 &&
		    text[skip - 1] == '=' && n >= skip && n - skip < size)
			snprintf(ret_value, size, "%.*s", (int)(n - skip),
			    text + skip);
		text += n + (text[n] == ' ');
	}
}

static int64_t
read_number(const char *text, const char *name)
{
	char value[12];

	read_word(text, name, value, sizeof(value));
	return value[strspn(value, TEXT_DIGITS)] == '\0'
		   ? strtoll(value, NULL, 10)
		   : 0;
}

bool
backup_directory_is_valid(const char *path, struct why *why)
{
	if (path[0] != '/')
		return why_fail(why,
		    "the directory must be an absolute path, such as /mnt/db");
	if (strlen(path) >= BACKUP_DIRECTORY_MAX)
		return why_fail(why,
		    "the directory's path is longer than %d characters",
		    BACKUP_DIRECTORY_MAX - 1);
	if (path[strspn(path, TEXT_ALNUM "/_.,+@:-")] != '\0')
		return why_fail(why,
		    "the directory's path may have only ASCII letters, digits and /_.,+@:- because it becomes part of archive_command");
	return true;
}

bool
backup_minute_parse(const char *text, unsigned *ret_minute)
{
	size_t n = strspn(text, TEXT_DIGITS);
	unsigned long hour, minute;

	if (n < 1 || n > 2 || text[n] != ':' ||
	    strspn(text + n + 1, TEXT_DIGITS) != 2 || text[n + 3] != '\0')
		return false;
	hour = strtoul(text, NULL, 10);
	minute = strtoul(text + n + 1, NULL, 10);
	*ret_minute = (unsigned)(hour * 60 + minute);
	return hour < 24 && minute < 60;
}

bool
backup_proofs_parse(const char *text, struct backup_options *options)
{
	bool is_directory = backup_directory_is_valid(text, NULL);
	char *directory = options->proof_directory;

	if (!is_directory && strcmp(text, "on") != 0 &&
	    strcmp(text, "off") != 0)
		return false;
	options->skips_proofs = strcmp(text, "off") == 0;
	TEXT_COPY(options->proof_directory, is_directory ? text : "");
	for (size_t n = strlen(directory); n > 1 && directory[n - 1] == '/';)
		directory[--n] = '\0';
	return true;
}

const char *
backup_proofs_text(const struct backup_options *options)
{
	if (options->proof_directory[0] != '\0')
		return options->proof_directory;
	return options->skips_proofs ? "off" : "on";
}

void
backup_options_parse(const char *text, struct backup_options *ret_options)
{
	int64_t days = read_number(text, "full-every");
	int64_t archive_s = read_number(text, "archive-within");
	char proofs[BACKUP_DIRECTORY_MAX];

	*ret_options = (struct backup_options){
		.full_days = days <= BACKUP_FULL_DAYS_MAX ? (unsigned)days : 0,
		.archive_s =
		    archive_s <= BACKUP_ARCHIVE_MAX_S ? (unsigned)archive_s : 0,
	};
	read_word(text, "proofs", proofs, sizeof(proofs));
	(void)backup_proofs_parse(proofs, ret_options);
	read_word(text, "zone", ret_options->zone, sizeof(ret_options->zone));
}

void
backup_options_format(
    const struct backup_options *options, char ret_text[BACKUP_TEXT_MAX])
{
	snprintf(ret_text, BACKUP_TEXT_MAX,
	    "proofs=%s full-every=%u archive-within=%u",
	    backup_proofs_text(options), options->full_days,
	    options->archive_s);
	if (options->zone[0] != '\0')
		(void)text_append(
		    ret_text, BACKUP_TEXT_MAX, " zone=%s", options->zone);
}

bool
backup_options_equal(
    const struct backup_options *a, const struct backup_options *b)
{
	return strcmp(backup_proofs_text(a), backup_proofs_text(b)) == 0 &&
	       a->full_days == b->full_days && a->archive_s == b->archive_s &&
	       strcmp(a->zone, b->zone) == 0;
}

bool
backup_config_parse(const char *text, struct backup_config *ret_config)
{
	struct backup_config *config = ret_config;
	int64_t keep = read_number(text, "keep");
	char at[8];

	*config = (struct backup_config){
		.keep = keep <= BACKUP_KEEP_MAX ? (unsigned)keep : 0,
		.since_s = read_number(text, "since"),
	};
	config->is_off = config->since_s == 0;
	read_word(
	    text, "directory", config->directory, sizeof(config->directory));
	read_word(text, "instance", config->instance, sizeof(config->instance));
	read_word(text, "at", at, sizeof(at));
	return backup_directory_is_valid(config->directory, NULL) &&
	       config->instance[0] != '\0' && config->instance[0] != '.' &&
	       strchr(config->instance, '/') == NULL && config->keep > 0 &&
	       backup_minute_parse(at, &config->minute);
}

void
backup_config_format(
    const struct backup_config *config, char ret_text[BACKUP_TEXT_MAX])
{
	snprintf(ret_text, BACKUP_TEXT_MAX,
	    "directory=%s instance=%s keep=%u at=%02u:%02u", config->directory,
	    config->instance, config->keep, config->minute / 60,
	    config->minute % 60);
	if (!config->is_off)
		(void)text_append(ret_text, BACKUP_TEXT_MAX, " since=%" PRId64,
		    config->since_s);
}

static void
read_failure(const char *text, char ret_failure[BACKUP_TEXT_MAX])
{
	const char *failure = strstr(text, FAILURE);

	if (failure != NULL)
		backup_text_append(ret_failure, failure + strlen(FAILURE));
}

static void
append_failure(char text[BACKUP_TEXT_MAX], const char *failure)
{
	if (failure[0] == '\0')
		return;
	backup_text_append(text, FAILURE);
	backup_text_append(text, failure);
}

/*
 * Appends NAME=NUMBER unless the number is 0, which leaves more room for the
 * text of a failure.
 */
static void
append_number(char text[BACKUP_TEXT_MAX], const char *name, int64_t number)
{
	if (number != 0)
		(void)text_append(text, BACKUP_TEXT_MAX, "%s%s=%" PRId64,
		    text[0] != '\0' ? " " : "", name, number);
}

void
backup_result_parse(const char *text, struct backup_result *ret_result)
{
	char event[16];

	*ret_result = (struct backup_result){
		.good_s = read_number(text, "good"),
		.took_s = read_number(text, "took"),
		.begun_s = read_number(text, "begun"),
		.ended_s = read_number(text, "ended"),
		.failing_s = read_number(text, "failing"),
	};
	read_word(text, "node", ret_result->node, sizeof(ret_result->node));
	read_word(text, "then", event, sizeof(event));
	for (size_t i = 0; i < sizeof(events) / sizeof(events[0]); i++)
		if (strcmp(event, events[i]) == 0)
			ret_result->event = (enum backup_event)i;
	read_failure(text, ret_result->failure);
}

void
backup_result_format(
    const struct backup_result *result, char ret_text[BACKUP_TEXT_MAX])
{
	snprintf(ret_text, BACKUP_TEXT_MAX,
	    "good=%" PRId64 " took=%" PRId64 " then=%s begun=%" PRId64
	    " ended=%" PRId64 " node=%s",
	    result->good_s, result->took_s, events[result->event],
	    result->begun_s, result->ended_s, result->node);
	append_number(ret_text, "failing", result->failing_s);
	append_failure(ret_text, result->failure);
}

void
backup_proving_parse(const char *text, struct backup_proving *ret_proving)
{
	struct backup_proving *proving = ret_proving;

	*proving = (struct backup_proving){
		.proven_s = read_number(text, "proven"),
		.waits_s = read_number(text, "waits"),
		.has_failed = read_number(text, "failed") != 0,
		.lacks_room = read_number(text, "full") != 0,
		.begun_s = read_number(text, "begun"),
		.ended_s = read_number(text, "ended"),
		.failing_s = read_number(text, "failing"),
		.good_s = read_number(text, "good"),
		.place = read_number(text, "place"),
	};
	read_word(text, "node", proving->node, sizeof(proving->node));
	read_word(text, "cramped", proving->cramped, sizeof(proving->cramped));
	read_failure(text, proving->failure);
}

void
backup_proving_format(
    const struct backup_proving *proving, char ret_text[BACKUP_TEXT_MAX])
{
	ret_text[0] = '\0';
	append_number(ret_text, "good", proving->good_s);
	append_number(ret_text, "place", proving->place);
	append_number(ret_text, "proven", proving->proven_s);
	append_number(ret_text, "waits", proving->waits_s);
	append_number(ret_text, "failed", proving->has_failed);
	append_number(ret_text, "full", proving->lacks_room);
	append_number(ret_text, "begun", proving->begun_s);
	append_number(ret_text, "ended", proving->ended_s);
	append_number(ret_text, "failing", proving->failing_s);
	if (proving->node[0] != '\0')
		(void)text_append(
		    ret_text, BACKUP_TEXT_MAX, " node=%s", proving->node);
	if (proving->cramped[0] != '\0')
		(void)text_append(
		    ret_text, BACKUP_TEXT_MAX, " cramped=%s", proving->cramped);
	append_failure(ret_text, proving->failure);
}

void
backup_text_append(char text[BACKUP_TEXT_MAX], const char *sentence)
{
	size_t n = strlen(text);

	for (; *sentence != '\0' && n < BACKUP_TEXT_MAX - 1; sentence++)
		text[n++] =
		    (char)(*sentence >= ' ' && *sentence <= '~' ? *sentence
								: '?');
	text[n] = '\0';
}
