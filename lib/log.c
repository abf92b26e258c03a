/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/log.h"

#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <qb/qblog.h>

#include "lib/text.h"

#define LINE_MAX_BYTES 1024

/* libqb 2.0 supports timestamps with milliseconds, as in Pacemaker's log, and
 * long lines. Older versions truncate a line at 512 bytes. */
#ifdef QB_FEATURE_LOG_HIRES_TIMESTAMPS
#define TIMESTAMP "%T"
#define ALLOW_LONG_LINES(target)                                               \
	qb_log_ctl(target, QB_LOG_CONF_MAX_LINE_LEN, LINE_MAX_BYTES)
#else
#define TIMESTAMP                "%t"
#define ALLOW_LONG_LINES(target) ((void)(target))
#endif

/* Passed to libqb as the source file of each line. */
#define SOURCE "gaussha"

static const char *name; /* NULL: logging is off */
static bool is_open;

/*
 * Returns true if the environment variable is set to anything but "", "0" or
 * "no". Pacemaker passes 0 or 1.
 */
static bool
is_set(const char *variable)
{
	const char *value = getenv(variable);

	return value != NULL && value[0] != '\0' && strcmp(value, "0") != 0 &&
	       strcmp(value, "no") != 0;
}

/*
 * Configures one log target. libqb's own messages are shown only for debugging,
 * because libqb logs every refused connection.
 */
static void
set_up(int32_t target, uint8_t level, const char *format, bool enabled)
{
	qb_log_filter_ctl(
	    target, QB_LOG_FILTER_CLEAR_ALL, QB_LOG_FILTER_FILE, "*", level);
	qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE,
	    level == LOG_DEBUG ? "*" : SOURCE, level);
	qb_log_format_set(target, format);
	ALLOW_LONG_LINES(target);
	qb_log_ctl(target, QB_LOG_CONF_ENABLED, enabled);
}

/*
 * Reads a setting of Pacemaker's log from the environment. Agents should get
 * the variable HA_*, but Pacemaker sets that only if it chose the value itself;
 * otherwise only PCMK_* is set.
 */
static const char *
pacemaker_setting(const char *ha_name, const char *pcmk_name)
{
	const char *value = getenv(ha_name);

	return value != NULL ? value : getenv(pcmk_name);
}

/* Also logs to Pacemaker's own log file, as other agents do, so that it shows
 * the results of all actions in order. */
static void
open_pacemakers_file(uint8_t level)
{
	const char *path = pacemaker_setting("HA_logfile", "PCMK_logfile");
	int32_t target;

	if (path == NULL || path[0] != '/' || access(path, W_OK) != 0)
		return;
	target = qb_log_file_open(path);
	if (target < 0)
		return;
	set_up(target, level, TIMESTAMP " %H %N[%P] %p: %b", true);
}

static void
open_now(void)
{
	const char *facility =
	    pacemaker_setting("HA_logfacility", "PCMK_logfacility");
	bool to_syslog = facility == NULL || strcmp(facility, "none") != 0;
	bool debug = is_set("HA_debug");
	uint8_t level = debug ? LOG_DEBUG : LOG_INFO;
	int number =
	    facility == NULL ? LOG_DAEMON : qb_log_facility2int(facility);

	qb_log_init(name, number < 0 ? LOG_DAEMON : number, level);
	set_up(QB_LOG_SYSLOG, level, "%p: %b", to_syslog);
	open_pacemakers_file(level);
	if (debug || isatty(STDERR_FILENO))
		set_up(QB_LOG_STDERR, level, "%p: %b", true);
	is_open = true;
}

void
log_open(const char *program)
{
	name = program;
	open_now();
}

void
log_open_at_need(const char *program)
{
	name = program;
}

const char *
log_name(void)
{
	return name;
}

void
log_close(void)
{
	if (is_open)
		qb_log_fini();
	is_open = false;
	name = NULL;
}

/* Passes the complete line as an argument and uses one callsite per level.
 * libqb keeps a callsite for each format string, and a message may contain
 * "%". */
static void
log_line(uint8_t level, const char *line)
{
	if (name == NULL)
		return;
	if (!is_open)
		open_now();
	qb_log_from_external_source(
	    "log", SOURCE, "%s", level, (uint32_t)level, 0, line);
}

/* Replaces control characters, because messages may include arbitrary text from
 * the server and its files, and logs are read on terminals. */
static void
blank_controls(char *line)
{
	for (; *line != '\0'; line++)
		for (size_t n = text_control_length(line); n > 0; n--)
			line[n - 1] = ' ';
}

static void __attribute__((format(printf, 2, 0)))
log_at(uint8_t level, const char *format, va_list ap)
{
	char line[LINE_MAX_BYTES];

	vsnprintf(line, sizeof(line), format, ap);
	blank_controls(line);
	log_line(level, line);
}

void
log_error(const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	log_at(LOG_ERR, format, ap);
	va_end(ap);
}

void
log_warning(const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	log_at(LOG_WARNING, format, ap);
	va_end(ap);
}

void
log_info(const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	log_at(LOG_INFO, format, ap);
	va_end(ap);
}

void
log_debug(const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	log_at(LOG_DEBUG, format, ap);
	va_end(ap);
}

/* Uses a single write, so that the output of other processes cannot
 * interleave. */
static void
print_reason(const char *sentence)
{
	char line[LINE_MAX_BYTES];
	int length =
	    snprintf(line, sizeof(line) - 1, "ocf-exit-reason:%s", sentence);

	if (length > (int)sizeof(line) - 2)
		length = (int)sizeof(line) - 2;
	blank_controls(line);
	line[length] = '\n';
	line[length + 1] = '\0';
	fputs(line, stderr);
}

void
log_exit_reason(const char *sentence)
{
	log_error("%s", sentence);
	print_reason(sentence);
}

void
log_degraded_reason(const char *sentence)
{
	log_warning("%s", sentence);
	print_reason(sentence);
}
