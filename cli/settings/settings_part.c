/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/settings_part.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

#include "cli/cib.h"
#include "cli/cib_query.h"
#include "cli/items.h"
#include "cli/local_database.h"
#include "cli/lock_file.h"
#include "cli/settings/change_queue.h"
#include "cli/settings/local_change.h"
#include "cli/tool.h"
#include "gauss/files/last_run.h"
#include "gauss/files/likeness.h"
#include "gauss/files/owner_file.h"
#include "gauss/files/setting_value.h"
#include "gauss/programs/gs_ctl.h"
#include "lib/fnv1a.h"
#include "lib/own_directory.h"
#include "lib/why.h"
#include "lib/word_list.h"

/* Ends a run in the background that hangs, or waits for one that does. */
#define LIFETIME_S 300

enum presence {
	PRESENCE_READY,
	PRESENCE_LATER, /* the data is missing or being built */
	PRESENCE_NEVER, /* the node has never had the database */
};

struct part {
	char verb[8], database[CIB_NAME_MAX], node[NODE_NAME_MAX];
	struct change change;
	enum presence presence;
	struct local_change local;
};

/* The database's owner controls the texts, so they must not begin a line. */
static void
print_line(const char *key, const char *name, const char *text)
{
	printf("%s%s%.*s %.*s\n", key, name[0] == '\0' ? "" : ":",
	    (int)strcspn(name, " \n"), name, (int)strcspn(text, "\n"), text);
}

bool
settings_part_find(
    const char *output, const char *key, const char *name, char *ret_text)
{
	char start[2 * CONF_NAME_MAX];
	const char *found = NULL;

	snprintf(start, sizeof(start), "%s%s%s ", key,
	    name[0] == '\0' ? "" : ":", name);
	for (const char *at = output;
	     at != NULL && (at = strstr(at, start)) != NULL; at++)
		if (at == output || at[-1] == '\n')
			found = at + strlen(start);
	if (ret_text != NULL)
		ret_text[0] = '\0';
	if (ret_text != NULL && found != NULL)
		snprintf(ret_text, CONF_VALUE_MAX, "%.*s",
		    (int)strcspn(found, "\n"), found);
	return found != NULL;
}

static bool
read_request(struct part *part, struct why *why)
{
	static char text[2 * CHANGE_TEXT_MAX];
	int n;

	why_set(why,
	    "only GaussHA runs this command, as root: see gaussha help set");
	return geteuid() == 0 && !isatty(STDIN_FILENO) &&
	       fread(text, 1, sizeof(text) - 1, stdin) > 0 &&
	       sscanf(text, "%7s %63[^/ ] %255s %n", part->verb, part->database,
		   part->node, &n) == 3 &&
	       word_list_has("try apply list", part->verb) &&
	       change_parse(text + n, &part->change, why);
}

/* The lock lasts until the process exits. */
static bool
lock_queue(const char *database, struct why *why)
{
	char name[CIB_NAME_MAX + 16];

	snprintf(name, sizeof(name), "%s.change-lock", database);
	return lock_file_wait(name, why);
}

static enum presence
open_instance(const struct cib_database *of, struct instance *ret_instance)
{
	static struct last_run last;
	struct why flaw;
	int percent;

	if (!local_database_open(of, ret_instance, &flaw))
		return local_database_has_run(of) ? PRESENCE_LATER
						  : PRESENCE_NEVER;
	if (instance_is_half_built(ret_instance) ||
	    gs_ctl_build_progress(ret_instance, &percent) == BUILD_RUNNING ||
	    (last_run_read(of->name, of->datadir, &last) && last.restores_hba))
		return PRESENCE_LATER;
	return PRESENCE_READY;
}

/* A node whose Pacemaker is stopped counts as one that is off. */
static bool
observe_instance(struct part *part, struct why *why)
{
	static struct cib cib;
	const struct cib_database *database;

	part->presence = PRESENCE_LATER;
	database = local_database_find(part->database, &cib, why);
	if (database == NULL)
		return strcmp(why->text, CIB_QUERY_STOPPED) == 0;
	/* A value would have to suit two releases, and only one is tried. */
	if (strcmp(part->verb, "try") == 0 && part->change.kind == CHANGE_SET &&
	    cib_has_open_upgrade(&cib, part->database, why))
		return false;
	part->presence = open_instance(database, &part->local.instance);
	if (part->presence == PRESENCE_READY)
		local_change_observe(&part->local);
	if (database->regions[0] != '\0')
		print_line("regions", "", "");
	return true;
}

/* Drops the items that have been edited in the file since they were queued. */
static void
drop_superseded(const struct part *part, struct change *change)
{
	char present[CONF_VALUE_MAX];
	unsigned n = 0;

	for (unsigned i = 0; i < change->n; i++) {
		const struct change_item *item = &change->items[i];

		if (!local_change_previous(&part->local, item, present) ||
		    fnv1a(present) == item->previous ||
		    strcmp(present, item->value) == 0)
			change->items[n++] = *item;
		else
			syslog(LOG_WARNING,
			    "%s: the queued change of %s is skipped, because %s has a later edit of it",
			    part->database,
			    change->kind == CHANGE_SET ? item->name : "a rule",
			    change_file(change));
	}
	change->n = n;
}

/* Returns true if the change is settled, which includes its rejection.  A file
 * that is broken anyway gets the change, because other nodes have accepted it.
 */
static bool
apply_queued(struct part *part, struct change *change, bool may_be_edited,
    struct why *why)
{
	struct local_change *local = &part->local;
	enum local_verdict verdict = LOCAL_ACCEPTED;

	if (!local_change_read(local, change_file(change), why))
		return false;
	if (may_be_edited)
		drop_superseded(part, change);
	if (change->n == 0)
		return true;
	if (!local_change_edit(local, change, why))
		verdict = LOCAL_REJECTED;
	else if (strcmp(local->before, local->after) != 0)
		verdict = local_change_try(local, change, why);
	if (verdict == LOCAL_REJECTED) {
		syslog(LOG_WARNING, "%s: a queued change of %s is dropped: %s",
		    part->database, change_file(change), why->text);
		return true;
	}
	if (verdict == LOCAL_UNKNOWN || !local_change_write(local, change, why))
		return false;
	for (unsigned i = 0; i < change->n; i++)
		syslog(LOG_NOTICE, "%s: changed %s in %s", part->database,
		    change->kind == CHANGE_SET ? change->items[i].name
					       : "a rule",
		    change_file(change));
	return true;
}

static time_t
modified_s(const struct part *part, const char *file)
{
	struct stat st;

	return part->presence == PRESENCE_READY &&
		       owner_file_stat(&part->local.instance, file, &st) == 0
		   ? st.st_mtime
		   : 0;
}

static bool
apply_queue(struct part *part, struct why *why)
{
	static struct queued_change queued;
	static struct change change;
	time_t conf_s = modified_s(part, "postgresql.conf");
	time_t hba_s = modified_s(part, "pg_hba.conf");

	if (!change_queue_read(why))
		return false;
	for (unsigned i = 0;
	     change_queue_get(part->database, part->node, i, &queued); i++) {
		if (!change_parse(queued.text, &change, why))
			syslog(LOG_WARNING,
			    "%s: a queued change is dropped: %s",
			    part->database, why->text);
		else if (part->presence == PRESENCE_READY &&
			 !apply_queued(part, &change,
			     (change.kind == CHANGE_SET ? conf_s : hba_s) >=
				 queued.queued_s,
			     why))
			return false;
		if (!change_queue_delete(&queued, why))
			return false;
	}
	return true;
}

/* Adds the unit, which may have a factor, as "8kB" does. */
static void
print_default(const struct server_setting *setting)
{
	char text[64], *unit;
	double factor = strtod(setting->unit, &unit);
	double number = strtod(setting->fallback, NULL);

	snprintf(text, sizeof(text), "%.15g%.7s",
	    factor > 0 ? number * factor : number, unit);
	print_line("default", setting->name,
	    number > 0 && unit[0] != '\0' ? text : setting->fallback);
}

static void
describe_setting(
    const struct local_change *local, const struct change_item *item)
{
	const struct server_setting *running =
	    local_change_setting(local, item->name);

	if (running == NULL)
		return;
	print_default(running);
	print_line("context", item->name, running->context);
	if (strcmp(running->context, "postmaster") == 0 &&
	    (setting_value_compare(item->value, running->value,
		 running->unit) != SETTING_IS_SAME ||
		(strcmp(item->value, "-1") == 0 &&
		    strcmp(local->before, local->after) != 0)))
		print_line("restart", item->name, "");
}

static void
describe_change(const struct local_change *local, const struct change *change)
{
	char text[CONF_VALUE_MAX], rivals[CONF_VALUE_MAX] = "";
	const char *rule = change->items[0].value, *rules = local->after;

	if (strcmp(local->before, local->after) != 0)
		print_line("changes", "", "");
	for (unsigned i = 0; i < change->n; i++) {
		if (local_change_previous(local, &change->items[i], text))
			print_line("previous", change->items[i].name, text);
		describe_setting(local, &change->items[i]);
	}
	if (change->kind != CHANGE_ADD)
		return;
	printf("position %u\n",
	    hba_edit_position(local->after, rule, &local->nodes));
	while (hba_edit_next_rival(&rules, rule, text))
		items_join(rivals, sizeof(rivals), text);
	if (rivals[0] != '\0')
		print_line("rivals", "", rivals);
}

static bool
list_files(struct local_change *local, struct why *why)
{
	char name[CONF_NAME_MAX], text[CONF_VALUE_MAX];

	if (!local_change_read(local, "postgresql.conf", why))
		return false;
	for (const char *at = local->before;
	     likeness_next_setting(&at, name, text);)
		print_line("setting", name, text);
	for (unsigned i = 0; i < local->nsettings; i++)
		print_line("default", local->settings[i].name,
		    local->settings[i].fallback);
	if (!local_change_read(local, "pg_hba.conf", why))
		return false;
	print_line("rules", "", "follow");
	for (const char *at = local->before; hba_edit_next(&at, text);)
		if (hba_edit_is_shared(text, &local->nodes))
			printf("\t%s\n", text);
	return true;
}

static bool
run_request(struct part *part, struct why *why)
{
	struct local_change *local = &part->local;
	const struct change *change = &part->change;

	if (strcmp(part->verb, "list") == 0)
		return observe_instance(part, why) &&
		       part->presence == PRESENCE_READY &&
		       list_files(local, why);
	if (!lock_queue(part->database, why) || !observe_instance(part, why) ||
	    (part->presence != PRESENCE_LATER && !apply_queue(part, why)))
		return false;
	if (part->presence != PRESENCE_READY) {
		print_line(part->presence == PRESENCE_LATER ? "later" : "never",
		    "", "");
		return true;
	}
	if (!local_change_read(local, change_file(change), why) ||
	    !local_change_edit(local, change, why))
		return false;
	describe_change(local, change);
	if (strcmp(part->verb, "try") == 0)
		return local_change_try(local, change, why) == LOCAL_ACCEPTED;
	why_set(why, "its %s was edited at the same time, and lacks the change",
	    change_file(change));
	return strcmp(local->before, local->after) == 0;
}

int
settings_part_main(void)
{
	static struct part part;
	struct why why;

	(void)alarm(LIFETIME_S);
	openlog("gaussha", LOG_PID, LOG_DAEMON);
	if (read_request(&part, &why) && run_request(&part, &why))
		return 0;
	if (strcmp(part.verb, "apply") == 0)
		syslog(LOG_WARNING, "%s: a queued change is not applied: %s",
		    part.database, why.text);
	print_line("error", "", why.text);
	return 1;
}
