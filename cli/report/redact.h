/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * redact.h - removes secrets from configuration and logs. Pure.
 *
 * Quoting cannot be trusted in a log, so everything after a word such as
 * "password" is removed, up to the end of the entry. Secrets that are known
 * from the configuration are also removed where no such word precedes them.
 */
#ifndef CLI_REPORT_REDACT_H
#define CLI_REPORT_REDACT_H

#include <stddef.h>

#define REDACT_MARK "[removed]"

#define REDACT_KNOWN_MAX  256
#define REDACT_SECRET_MAX 256

enum redact_format {
	REDACT_LINES, /* each line is an entry */
	REDACT_LOG,   /* an entry can have several lines */
	REDACT_JSON,  /* remains valid */
	REDACT_XML,   /* remains valid; its secrets become known */
};

struct redact_known {
	unsigned n;
	char secrets[REDACT_KNOWN_MAX][REDACT_SECRET_MAX];
};

/* Ignores a secret of fewer than four bytes, which would match everywhere. */
void redact_learn(struct redact_known *known, const char *secret);

/* Returns a NUL-terminated copy without secrets, which the caller frees, or
 * NULL if memory is short. The text may contain NULs. */
char *redact_text(struct redact_known *known, enum redact_format format,
    const char *text, size_t n, size_t *ret_n);

#endif
