/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/conf_file.h"

#include <errno.h>
#include <limits.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "gauss/files/conf_line.h"
#include "gauss/files/owner_file.h"
#include "gauss/instance.h"
#include "lib/why.h"

#define NO_START ", and openGauss does not start with it"

const char *
conf_file_parse_assignment(const char *line, char ret_name[CONF_NAME_MAX],
    char ret_value[CONF_VALUE_MAX])
{
	const char *end;

	return conf_line_parse(line, ret_name, ret_value, &end) ==
		       CONF_LINE_SETS
		   ? end
		   : NULL;
}

bool
conf_file_parse_line(const char *line, char ret_name[CONF_NAME_MAX],
    char ret_value[CONF_VALUE_MAX])
{
	return conf_file_parse_assignment(line, ret_name, ret_value) != NULL;
}

static void
take(struct conf_setting *settings, unsigned nsettings, const char *name,
    const char *value)
{
	for (unsigned i = 0; i < nsettings; i++) {
		if (strcasecmp(settings[i].name, name) != 0)
			continue;
		settings[i].found = true;
		strcpy(settings[i].value, value);
	}
}

void
conf_file_take(
    const char *text, struct conf_setting *settings, unsigned nsettings)
{
	char key[CONF_NAME_MAX], value[CONF_VALUE_MAX];

	for (unsigned i = 0; i < nsettings; i++) {
		settings[i].found = false;
		settings[i].value[0] = '\0';
	}
	for (const char *line = text; line != NULL;) {
		if (conf_file_parse_line(line, key, value))
			take(settings, nsettings, key, value);
		line = strchr(line, '\n');
		line = line == NULL ? NULL : line + 1;
	}
}

static bool
read_text(const struct instance *instance, const char *name, char *ret_text,
    size_t size, struct why *why)
{
	ssize_t n = owner_file_read(instance, name, ret_text, size);

	if (n == -EFBIG)
		why_set(why,
		    "%s/%s exceeds GaussHA's limit of %zu kB: shorten it",
		    instance->datadir, name, size / 1024);
	else if (n < 0)
		why_set(why, "cannot read %s/%s: %s", instance->datadir, name,
		    strerror((int)-n));
	return n >= 0;
}

bool
conf_file_read(const struct instance *instance, const char *name,
    struct conf_setting *settings, unsigned nsettings, struct why *why)
{
	char text[CONF_FILE_MAX];

	if (!read_text(instance, name, text, sizeof(text), why))
		return false;
	conf_file_take(text, settings, nsettings);
	return true;
}

bool
conf_file_read_hba(const struct instance *instance,
    char ret_text[CONF_FILE_HBA_MAX], struct why *why)
{
	return read_text(
	    instance, "pg_hba.conf", ret_text, CONF_FILE_HBA_MAX, why);
}

/* Returns false for a name with a byte outside of ASCII. The server treats such
 * bytes as letters, so a name after a byte-order mark, or in full-width
 * letters, is an unknown parameter. */
static bool
is_known(const char *name)
{
	for (; *name != '\0'; name++)
		if ((unsigned char)*name >= 0x80)
			return false;
	return true;
}

/* Detects the quotes that a word processor inserts: the server treats them as
 * part of the value. */
static bool
has_typographic_quotes(const char *value, const char *end)
{
	return end[-1] != '\'' && strncmp(value, "\xe2\x80", 2) == 0 &&
	       (unsigned char)value[2] >= 0x98 &&
	       (unsigned char)value[2] <= 0x9f;
}

static bool
includes_nothing(
    const struct instance *instance, const char *name, const char *value)
{
	return strcasecmp(name, "include") == 0 &&
	       !owner_file_exists(instance, value);
}

/* Returns what is wrong with the line, or "". */
static const char *
wrong_with(const struct instance *instance, const char *line)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];
	const char *end;
	enum conf_line kind = conf_line_parse(line, name, value, &end);

	if (strncmp(line, "\xef\xbb\xbf", 3) == 0)
		return "it begins with a byte-order mark" NO_START;
	if (kind == CONF_LINE_REFUSED)
		return "it is no setting" NO_START;
	if (kind != CONF_LINE_SETS)
		return "";
	if (!is_known(name))
		return "its name has signs that no parameter has" NO_START;
	if (includes_nothing(instance, name, value))
		return "there is no such file" NO_START;
	if (has_typographic_quotes(value, end))
		return "its quotes are typographic, and openGauss takes them "
		       "for a part of the value";
	return "";
}

bool
conf_file_is_accepted(
    const struct instance *instance, const char *name, struct why *why)
{
	char text[CONF_FILE_MAX];
	ssize_t n = owner_file_read(instance, name, text, sizeof(text));
	unsigned number = 1;

	if (n >= 0 && strlen(text) != (size_t)n) {
		why_set(why, "%s/%s is no text: openGauss does not start",
		    instance->datadir, name);
		return false;
	}
	for (const char *line = n < 0 ? NULL : text; line != NULL; number++) {
		const char *wrong = wrong_with(instance, line);

		if (wrong[0] != '\0') {
			why_set(why, "line %u of %s/%s: %s: %.*s", number,
			    instance->datadir, name, wrong,
			    (int)strcspn(line, "\r\n"), line);
			return false;
		}
		line = strchr(line, '\n');
		line = line == NULL ? NULL : line + 1;
	}
	return true;
}

bool
conf_file_port(const char *text, unsigned *ret_port)
{
	char *end;
	unsigned long port = strtoul(text, &end, 10);

	if (text[0] < '0' || text[0] > '9' || *end != '\0' || port == 0 ||
	    port > 65535)
		return false;
	*ret_port = (unsigned)port;
	return true;
}
