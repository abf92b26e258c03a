/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/former_values.h"

#include <string.h>
#include <unistd.h>

#include "cli/settings/change.h"
#include "gauss/markers/last_run.h"
#include "gauss/markers/untried.h"
#include "gauss/programs/process.h"
#include "lib/fnv1a.h"
#include "lib/why.h"
#include "protocol/files.h"

#define SAVED_FILE STATE_SUFFIX_BEFORE_SET

void
former_values_save_file(const char *database, const char *conf)
{
	(void)last_run_replace_file(database, SAVED_FILE, conf);
}

static bool
read_copy(const char *database, const char *file, struct conf_setting *setting)
{
	static char text[CONF_FILE_MAX];

	if (last_run_file(database, file, text, sizeof(text)) < 0)
		return false;
	conf_file_parse(text, setting, 1);
	return true;
}

/* Finds the value that the setting had before the change.  Returns false if it
 * is unknown, or if the item changes nothing. */
static bool
find_former(const struct change_item *item, const struct untried_change *change,
    const struct former_facts *facts, struct conf_setting *setting)
{
	conf_file_parse(facts->conf, setting, 1);
	if (!decide_untried_is_in_file(change, facts->conf))
		return true;
	if (read_copy(facts->database, SAVED_FILE, setting) &&
	    fnv1a(setting->value) == item->previous)
		return true;
	/*
	 * A node that was being rebuilt during gaussha set has no SAVED_FILE
	 * from before the change, so use the other stored copy of
	 * postgresql.conf.
	 */
	return fnv1a(item->is_default ? "" : item->value) != item->previous &&
	       read_copy(facts->database, "postgresql.conf", setting);
}

bool
former_values_record(const struct change *change,
    const struct former_facts *facts, struct why *why)
{
	static struct untried list;
	struct untried_change added = { .is_awaited = facts->is_rejected };
	int lock = untried_open(facts->database, &list);
	pid_t pid;
	bool ok;

	if (lock < 0)
		return why_fail(why, "their list cannot be locked");
	if (process_find(facts->instance, &pid) == PROCESS_RUNNING)
		added.server = untried_identify_server(pid, NULL);
	if (facts->server_answers)
		decide_untried_settle(&list, added.server);
	for (unsigned i = 0; i < change->n; i++) {
		const struct change_item *item = &change->items[i];
		struct conf_setting former = { .name = item->name };

		strcpy(added.name, item->name);
		strcpy(added.value,
		    item->is_default ? UNTRIED_NO_LINE : item->value);
		if (!find_former(item, &added, facts, &former))
			continue;
		strcpy(added.before, former.value);
		added.had_line = former.found;
		added.replaced = fnv1a(former.value);
		added.is_reloadable = facts->is_reloadable[i];
		decide_untried_add(&list, &added);
	}
	ok = untried_store(facts->database, &list, why);
	close(lock);
	return ok;
}
