/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/conf_trial.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "gauss/defect.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/programs/owner_process.h"
#include "gauss/settings/conf_file.h"
#include "lib/own_files.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/files.h"

/*
 * Returns true for an error after which a running server applies none of the
 * settings in postgresql.conf. If only a value is invalid, the server still
 * applies the other settings.
 */
static bool
rejects_whole_file(const char *message)
{
	return text_starts_any(message,
	    TEXT_LIST("unrecognized configuration parameter",
		"syntax error in file", "could not open configuration file"));
}

/* Returns the text after the label, or NULL if the line has none. */
static const char *
after(const char *line, const char *label)
{
	const char *found = text_after(line, label);

	return found == NULL ? NULL : found + strspn(found, " ");
}

bool
conf_trial_parse(char *output, struct defect *ret_defect)
{
	const char *line, *detail = NULL, *fatal = NULL;

	*ret_defect = (struct defect){ DEFECT_NONE, "" };
	while (fatal == NULL && (line = strsep(&output, "\r\n")) != NULL) {
		const char *message = after(line, "LOG:");

		if (message == NULL) {
			/* The dynamic loader's errors, and some of the
			 * server's, begin with the program's name instead of
			 * "FATAL:". */
			fatal = after(line, "FATAL:");
			if (fatal == NULL)
				fatal = after(line, "gaussdb: ");
		} else if (rejects_whole_file(message)) {
			decide_defect_add(ret_defect, DEFECT_SETTINGS, message);
			return true;
		} else if (detail == NULL ||
			   strstr(detail, "parameter \"") == NULL) {
			detail = message;
		}
	}
	if (fatal == NULL)
		return false;
	if (strstr(fatal, CONF_TRIAL_NOWHERE) != NULL)
		return true;
	if (detail == NULL || strstr(fatal, "contains errors") == NULL)
		detail = fatal;
	decide_defect_add(ret_defect, DEFECT_START, detail);
	return true;
}

struct trial_search {
	const char *message;
	char name[CONF_NAME_MAX];
	/*
	 * The server's message also quotes the value in the line that `found`
	 * names.
	 */
	bool has_value;
	struct why found;
};

/*
 * Looks for the line of the setting that the server's message is about. A
 * setting may occur in several lines, so the line whose value the message
 * quotes is preferred.
 */
static void
match_line(const struct conf_entry *entry, void *context)
{
	struct trial_search *search = context;
	char quoted[CONF_VALUE_MAX + 2];

	if (search->has_value || strcasecmp(entry->name, search->name) != 0)
		return;
	TEXT_FORMAT(quoted, "\"%s\"", entry->value);
	search->has_value = strstr(search->message, quoted) != NULL;
	why_set(&search->found, "line %u of %s: %s", entry->number, entry->file,
	    search->message);
}

/* Adds the file and the line to the cause, because the server names neither for
 * an invalid value. */
static void
add_line(const struct instance *instance, struct defect *defect)
{
	const struct defect plain = *defect;
	const char *name = after(plain.cause, "parameter \"");
	struct trial_search search = { .message = plain.cause };

	if (strstr(plain.cause, "shared libraries") != NULL)
		return;
	why_set(&search.found, "%s/postgresql.conf: %s", instance->datadir,
	    plain.cause);
	if (name != NULL && sscanf(name, "%63[^\"]", search.name) == 1)
		conf_walk(instance, "postgresql.conf", match_line, &search);
	defect->kind = DEFECT_NONE;
	decide_defect_add(defect, plain.kind, search.found.text);
}

bool
conf_trial_run_file(const struct instance *instance, const char *name,
    struct moment deadline, struct defect *ret_defect)
{
	static const char nowhere[] = "--data_directory=" CONF_TRIAL_NOWHERE;
	static struct run trial;
	char file[PATH_MAX + NAME_MAX], program[OWNER_RUN_PROGRAM_MAX];
	/*
	 * These options override settings of the file, but the server still
	 * checks the file's values for them.
	 */
	const char *argv[] = { "gaussdb", file, nowhere, "-D", "/", "-M",
		"standby", "--log_destination=stderr", "--lc_messages=C",
		"--log_min_messages=warning", "--log_error_verbosity=terse",
		"--log_line_prefix=", NULL };

	*ret_defect = (struct defect){ DEFECT_NONE, "" };
	TEXT_FORMAT(file, "--config_file=%s/%s", instance->datadir, name);
	owner_run_prepare(instance, argv, deadline, program, &trial);
	(void)run(&trial, NULL);
	return !trial.timed_out && conf_trial_parse(trial.output, ret_defect);
}

bool
conf_trial_run(const struct instance *instance, struct moment deadline,
    struct defect *ret_defect)
{
	if (!conf_trial_run_file(
		instance, "postgresql.conf", deadline, ret_defect))
		return false;
	if (ret_defect->kind == DEFECT_START)
		add_line(instance, ret_defect);
	return true;
}

void
conf_trial_note_passed(uint32_t stamp)
{
	(void)own_file_replace(
	    OWN_DIRECTORY_RUN, RUN_FILE_TRIAL, &stamp, sizeof(stamp));
}

bool
conf_trial_has_passed(uint32_t stamp)
{
	char bytes[sizeof(stamp) + 1];

	return small_file_read_head(OWN_DIRECTORY_RUN, RUN_FILE_TRIAL, bytes,
		   sizeof(bytes)) == sizeof(stamp) &&
	       memcmp(bytes, &stamp, sizeof(stamp)) == 0;
}
