/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/markers/untried.h"

#include <fnmatch.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "gauss/settings/setting_table.h"
#include "lib/array.h"
#include "lib/file.h"
#include "lib/own_files.h"
#include "lib/proc_table.h"
#include "lib/run_file.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/files.h"

static void
drop_change(struct untried *list, unsigned i)
{
	list->n--;
	memmove(&list->changes[i], &list->changes[i + 1],
	    (list->n - i) * sizeof(list->changes[0]));
	list->notice.is_on_trial = false;
	list->nfailures = 0;
}

static const char *
value_before(const struct untried_change *change)
{
	return change->had_line ? change->before : UNTRIED_NO_LINE;
}

static bool
is_no_change(const struct untried_change *change)
{
	return strcmp(value_before(change), change->value) == 0;
}

void
decide_untried_add(struct untried *list, const struct untried_change *change)
{
	struct untried_change added = *change;

	for (unsigned i = 0; i < list->n; i++) {
		const struct untried_change *known = &list->changes[i];

		if (strcmp(known->name, change->name) != 0)
			continue;
		/*
		 * The agent repeats a queued change if it was interrupted; do
		 * not add the change twice.
		 */
		if (strcmp(known->value, change->value) == 0 &&
		    (known->replaced == change->replaced ||
			is_no_change(change)))
			return;
		if (strcmp(known->value, value_before(change)) == 0) {
			strcpy(added.before, known->before);
			added.had_line = known->had_line;
		}
		drop_change(list, i);
		break;
	}
	if (is_no_change(&added))
		return;
	if (list->n == UNTRIED_MAX)
		drop_change(list, 0);
	list->changes[list->n++] = added;
}

void
decide_untried_settle(struct untried *list, uint64_t server)
{
	for (unsigned i = list->n; server != 0 && i-- > 0;)
		if (list->changes[i].server != server &&
		    !list->changes[i].is_undone && !list->changes[i].is_awaited)
			drop_change(list, i);
}

bool
decide_untried_is_in_file(const struct untried_change *change, const char *conf)
{
	const struct conf_setting setting = conf_text_get(conf, change->name);

	return strcmp(setting.found ? setting.value : UNTRIED_NO_LINE,
		   change->value) == 0;
}

void
decide_untried_begin(struct untried *list, const char *conf)
{
	list->notice.is_on_trial = false;
	EACH_OF (change, list->changes, list->n) {
		if (!decide_untried_is_in_file(change, conf))
			continue;
		change->is_awaited = false;
		list->notice.is_on_trial = true;
	}
}

static bool
gains_protection(const struct untried_change *change)
{
	return decide_setting_gains_protection(change->name,
	    change->had_line ? change->before : NULL,
	    strcmp(change->value, UNTRIED_NO_LINE) != 0 ? change->value : NULL);
}

/*
 * Returns true if the change must not be undone after a failed start, because
 * it turns on a protection such as fsync or ssl. If ssl was just turned on, the
 * same holds for a change of ssl_*_file, because TLS needs those files.
 */
static bool
must_stay(const struct untried *list, const struct untried_change *change)
{
	bool is_tls_file = fnmatch("ssl_*_file", change->name, 0) == 0;

	for (unsigned i = 0; i < list->n && is_tls_file; i++)
		if (strcmp(list->changes[i].name, "ssl") == 0 &&
		    gains_protection(&list->changes[i]))
			return true;
	return gains_protection(change);
}

/*
 * Returns true if the server's message contains the name or the new value of
 * the changed setting. A short value such as "on" is not searched for, because
 * almost any message contains it.
 */
static bool
is_named_in(const struct untried_change *change, const char *message)
{
	return strstr(message, change->name) != NULL ||
	       (strlen(change->value) > strlen("off") &&
		   strstr(message, change->value) != NULL);
}

bool
decide_untried_is_cleared(
    const struct untried *list, const struct start_failure *failure)
{
	EACH_OF (change, list->changes, list->n) {
		/*
		 * Of the settings that "gaussha set" can change, only
		 * enable_dolphin_proto opens a port.
		 */
		if (failure->cause == START_CAUSE_PORT
			? strcmp(change->name, "enable_dolphin_proto") == 0
			: is_named_in(change, failure->message.text))
			return false;
	}
	return failure->cause != START_CAUSE_UNKNOWN;
}

void
decide_untried_acquit(struct untried *list)
{
	EACH_OF (change, list->changes, list->n)
		change->has_failed = false;
	list->notice = (struct fallback){ .last_s = 0 };
}

bool
decide_untried_undo(struct untried *list, const char *conf)
{
	EACH_OF (change, list->changes, list->n)
		change->is_undone |= decide_untried_is_in_file(change, conf) &&
				     !must_stay(list, change);
	list->notice.is_on_trial = false;
	list->nfailures = 0;
	return decide_untried_is_undone(list);
}

bool
decide_untried_is_undone(const struct untried *list)
{
	EACH_OF (change, list->changes, list->n)
		if (change->is_undone)
			return true;
	return false;
}

/*
 * Returns true if the change is suspected of having made the start fail. A
 * setting that needs no restart has already worked in the previous server, and
 * the new server reloads it. So it is suspected only if none of the undone
 * changes needs a restart.
 */
static bool
is_suspect(const struct untried *list, const struct untried_change *change)
{
	for (unsigned i = 0; i < list->n && change->is_reloadable; i++)
		if (list->changes[i].is_undone &&
		    !list->changes[i].is_reloadable)
			return false;
	return change->is_undone;
}

static void
add_name(char names[FALLBACK_NAMES_MAX], const char *name)
{
	bool fits = strlen(names) + strlen(name) + sizeof(", , ...") <=
		    FALLBACK_NAMES_MAX;

	if (strstr(names, "...") == NULL)
		text_append(names, FALLBACK_NAMES_MAX, "%s%s",
		    names[0] == '\0' ? "" : ", ", fits ? name : "...");
}

static void
record_fallback(struct untried *list, uint64_t server, int64_t now_s)
{
	list->notice.last_s = now_s;
	list->notice.last[0] = '\0';
	EACH_OF (change, list->changes, list->n) {
		change->server = server;
		change->has_failed = is_suspect(list, change);
		if (change->has_failed)
			add_name(list->notice.last, change->name);
	}
}

void
decide_untried_redone(struct untried *list, uint64_t server, int64_t now_s)
{
	if (server != 0)
		record_fallback(list, server, now_s);
	EACH_OF (change, list->changes, list->n)
		change->is_undone = false;
}

void
decide_untried_notice(struct untried *list, const char *conf, uint64_t server)
{
	list->notice.lacking[0] = '\0';
	EACH_OF (change, list->changes, list->n)
		if (is_suspect(list, change) ||
		    (change->has_failed && change->server == server &&
			decide_untried_is_in_file(change, conf)))
			add_name(list->notice.lacking, change->name);
}

#define LOCK_MS 2000

uint64_t
untried_identify_server(pid_t pid, int64_t *ret_age_ms)
{
	struct proc_stat stat;

	if (!proc_stat_read(pid, &stat))
		return 0;
	if (ret_age_ms != NULL)
		*ret_age_ms = moment_between_ms(stat.began, moment_now());
	return stat.began_ticks << 32 | (uint32_t)pid;
}

bool
untried_exists(const char *resource)
{
	return access(
		   PATH_OF(OWN_DIRECTORY_STATE "/%.100s." STATE_SUFFIX_UNTRIED,
		       resource),
		   F_OK) == 0;
}

int
untried_open(const char *resource, struct untried *ret_list)
{
	int lock = run_file_lock(resource, "untried-lock", moment_in(LOCK_MS));
	static char bytes[UNTRIED_BYTES_MAX];
	char name[FILES_NAME_MAX];
	ssize_t n = small_file_read(OWN_DIRECTORY_STATE,
	    files_name(STORED_UNTRIED, resource, name), bytes, sizeof(bytes));

	(void)FILES_GET(
	    bytes, n < 0 ? 0 : (size_t)n, resource, STORED_UNTRIED, ret_list);
	return lock;
}

static bool
update_file(const char *directory, enum stored_id id, const char *resource,
    const void *value, struct why *why)
{
	static unsigned char bytes[UNTRIED_BYTES_MAX];
	char name[FILES_NAME_MAX];
	size_t n = fields_encode(
	    &stored_files[id].format, bytes, sizeof(bytes), resource, value);
	int error = small_file_update(
	    directory, files_name(id, resource, name), bytes, n);

	return error == 0 || why_fail(why, "cannot write %s/%s: %s", directory,
				 name, strerror(-error));
}

bool
untried_store(const char *resource, const struct untried *list, struct why *why)
{
	if (!update_file(
		OWN_DIRECTORY_STATE, STORED_UNTRIED, resource, list, why))
		return false;
	/* Ignore an error, because every monitor writes this file again. */
	(void)update_file(
	    OWN_DIRECTORY_RUN, STORED_FALLBACK, resource, &list->notice, NULL);
	return true;
}
