/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/kept_settings.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#define DISABLED "#not in a kept copy# "
#define ADDED    " # only in a kept copy\n"

#define NAME_LETTERS                                                           \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_."

/* Their defaults are harmless, and not every version knows all of them. */
static const char *const disabled[] = { "*replconninfo*", "archive_*",
	"synchronous_standby_names", "*_directory", "hba_file", "ident_file",
	"external_pid_file", "*listen_addresses", "local_bind_address",
	"*_port", "port", "enable_dolphin_proto", "enable_thread_pool",
	"enable_huge_pages", "enable_alarm", "ssl" };

/* openGauss must listen on some address, and admits a replication client from
 * there whatever pg_hba.conf says: max_wal_senders prevents that. */
static const char *const added[] = { "listen_addresses = '127.0.0.1'",
	"local_bind_address = '127.0.0.1'", "max_wal_senders = 0",
	"archive_mode = off", "synchronous_standby_names = ''",
	"default_transaction_read_only = on", "autovacuum = off",
	"job_queue_processes = 0", "audit_enabled = off",
	"logging_collector = off", "log_destination = 'stderr'",
	"shared_buffers = 256MB" };

struct output {
	char *text;
	size_t n, size; /* n may exceed size */
};

static void
put(struct output *out, const char *text, size_t n)
{
	if (out->n + n < out->size) {
		memcpy(out->text + out->n, text, n);
		out->text[out->n + n] = '\0';
	}
	out->n += n;
}

static void
put_text(struct output *out, const char *text)
{
	put(out, text, strlen(text));
}

static bool
must_disable(const char *line)
{
	char name[64];

	line += strspn(line, " \t");
	snprintf(
	    name, sizeof(name), "%.*s", (int)strspn(line, NAME_LETTERS), line);
	for (size_t i = 0; i < sizeof(disabled) / sizeof(disabled[0]); i++)
		if (fnmatch(disabled[i], name, FNM_CASEFOLD) == 0)
			return true;
	return false;
}

/* Copies the lines as they were before any isolation, or disables them. */
static void
put_lines(struct output *out, const char *text, bool disables)
{
	const size_t nadded = strlen(ADDED), ndisabled = strlen(DISABLED);

	while (*text != '\0') {
		const char *line = text, *end = strchrnul(text, '\n');

		text = *end == '\0' ? end : end + 1;
		if ((size_t)(text - line) >= nadded &&
		    strncmp(text - nadded, ADDED, nadded) == 0)
			continue;
		if (strncmp(line, DISABLED, ndisabled) == 0)
			line += ndisabled;
		if (disables && must_disable(line))
			put_text(out, DISABLED);
		put(out, line, (size_t)(end - line));
		put_text(out, "\n");
	}
}

static void
put_path(struct output *out, const char *name, const char *directory,
    const char *file)
{
	put_text(out, name);
	put_text(out, " = '");
	for (const char *at = directory; *at != '\0'; at++) {
		if (*at == '\'' || *at == '\\')
			put(out, at, 1);
		put(out, at, 1);
	}
	put_text(out, file);
	put_text(out, "'" ADDED);
}

bool
kept_settings_isolate(const char *text, const struct kept_settings *copy,
    char *ret_text, size_t size)
{
	struct output out = { .size = size };
	char port[32];

	out.text = ret_text;
	put_lines(&out, text, true);
	snprintf(port, sizeof(port), "port = %d", KEPT_SETTINGS_PORT);
	put_text(&out, port);
	put_text(&out, ADDED);
	put_path(&out, "unix_socket_directory", copy->directory, "");
	put_path(&out, "hba_file", copy->directory, "/" KEPT_SETTINGS_HBA);
	for (size_t i = 0; i < sizeof(added) / sizeof(added[0]); i++) {
		put_text(&out, added[i]);
		put_text(&out, ADDED);
	}
	if (copy->has_workers)
		put_text(&out, KEPT_SETTINGS_WORKERS " = 0" ADDED);
	return out.n < size;
}

bool
kept_settings_undo(const char *text, char *ret_text, size_t size)
{
	struct output out = { .text = ret_text, .size = size };

	ret_text[0] = '\0';
	put_lines(&out, text, false);
	return out.n < size;
}

bool
kept_settings_are_isolated(const char *text)
{
	return strstr(text, ADDED) != NULL;
}
