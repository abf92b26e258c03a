/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_config.h"

#include <stdio.h>
#include <string.h>

#include "keeper/databases.h"
#include "keeper/pacemaker/cib_watch.h"
#include "lib/background_task.h"

#define AGAIN_MS   60000
#define UNKNOWN_MS 10000 /* after a question without an answer */
#define SOON_MS    1000  /* least time between questions */
#define TOOLS_MS   5000

struct entry {
	char name[WIRE_NAME_MAX]; /* "": free */
	bool is_wanted;           /* since the last review */
	bool is_asked;            /* the last reader has asked for it */
	struct access_cib cib;
};

static struct {
	struct entry entries[DATABASES_MAX];
	struct background_task reader;
	struct access_cib *page; /* one for each entry */
	struct moment asked_at;
	unsigned changes; /* cib_watch_count() at that time */
} us;

const struct access_cib *
access_config_get(const char *database)
{
	static const struct access_cib unknown;
	struct entry *entry = NULL;

	for (unsigned i = 0; i < DATABASES_MAX; i++)
		if (strcmp(us.entries[i].name, database) == 0 ||
		    (entry == NULL && us.entries[i].name[0] == '\0'))
			entry = &us.entries[i];
	if (entry == NULL)
		return &unknown;
	snprintf(entry->name, sizeof(entry->name), "%s", database);
	entry->is_wanted = true;
	return &entry->cib;
}

static bool
read_all(const void *subject)
{
	(void)subject;
	for (unsigned i = 0; i < DATABASES_MAX; i++)
		if (us.entries[i].is_asked)
			access_cib_read(us.entries[i].name,
			    moment_after(moment_now(), TOOLS_MS), &us.page[i]);
	return true;
}

static void
on_cib_read(void *context)
{
	(void)context;
	for (unsigned i = 0; i < DATABASES_MAX; i++)
		if (us.reader.is_done && us.entries[i].is_asked)
			us.entries[i].cib = us.page[i];
}

static int64_t
pause_ms(const struct entry *entry)
{
	if (!entry->is_asked || us.changes != cib_watch_count())
		return SOON_MS;
	return entry->cib.answer == ACCESS_CIB_UNKNOWN ? UNKNOWN_MS : AGAIN_MS;
}

void
access_config_review(struct moment now)
{
	bool is_due = false;

	for (unsigned i = 0; i < DATABASES_MAX; i++) {
		struct entry *entry = &us.entries[i];

		if (!entry->is_wanted)
			memset(entry, 0, sizeof(*entry));
		else if (moment_between_ms(us.asked_at, now) >= pause_ms(entry))
			is_due = true;
		entry->is_wanted = false;
	}
	if (!is_due || background_task_is_under_way(&us.reader))
		return;
	us.page =
	    background_task_share(us.page, DATABASES_MAX * sizeof(*us.page));
	if (us.page == NULL)
		return;
	for (unsigned i = 0; i < DATABASES_MAX; i++)
		us.entries[i].is_asked = us.entries[i].name[0] != '\0';
	us.asked_at = now;
	us.changes = cib_watch_count();
	us.reader.may_be_left = true;
	background_task_begin(&us.reader, read_all, NULL, on_cib_read, NULL);
}
