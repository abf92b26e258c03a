/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * log.h - logging for all programs, by libqb.
 *
 * Logs to syslog and to Pacemaker's log file, as Pacemaker configures it for
 * its children (HA_logfacility, which may be "none", and HA_logfile, or the
 * same names with PCMK_). Only actions, daemons and main() log. If stderr is a
 * terminal, or HA_debug is set, messages also go to stderr.
 */
#ifndef LIB_LOG_H
#define LIB_LOG_H

/* Call this once, at the begin of main(), but after forking into the
 * background. program is the prefix of each line and must remain valid. */
void log_open(const char *program);
void log_close(void);

/* The name given to log_open(), or NULL if logging is off. */
const char *log_name(void);

/*
 * As log_open(), but libqb's log is opened with the first message, because most
 * monitors log nothing. Corosync's clients must not use this: a log that is
 * opened after Corosync's libraries were initialized stays silent.
 */
void log_open_at_need(const char *program);

void log_error(const char *format, ...) __attribute__((format(printf, 1, 2)));
void log_warning(const char *format, ...) __attribute__((format(printf, 1, 2)));
void log_info(const char *format, ...) __attribute__((format(printf, 1, 2)));
void log_debug(const char *format, ...) __attribute__((format(printf, 1, 2)));

/*
 * Logs the message as an error and prints it to stderr as
 * "ocf-exit-reason:...", from which Pacemaker takes the reason of a failed
 * action. Control characters are replaced, so that it is a single line.
 */
void log_exit_reason(const char *sentence);

/* As log_exit_reason(), for a degraded resource: logs a warning. */
void log_degraded_reason(const char *sentence);

#endif
