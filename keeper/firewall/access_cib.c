/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_cib.h"

#include <stdio.h>
#include <string.h>

#include "keeper/databases.h"
#include "keeper/keeper.h"
#include "keeper/pacemaker/cib_watch.h"
#include "lib/background_task.h"
#include "lib/run.h"
#include "lib/text.h"

/* Pacemaker deletes dc-uuid when it starts, and sets it when the node has
 * joined the others: until then the configuration may be an old one. */
#define JOINED "@dc-uuid and (@have-quorum='1' or @have-quorum='true')"
#define OURS                                                                   \
	"@name='local_access' or @name='replication_access' or @name='regions' or @name='release'"

/* A value may also be in a template or be referred to by id, so these count as
 * a restriction. */
void
access_cib_path(const char *database, char ret_path[ACCESS_CIB_PATH_MAX])
{
	snprintf(ret_path, ACCESS_CIB_PATH_MAX,
	    "/cib[" JOINED " and "
	    "not(configuration/resources//primitive[@id='%s' and (@template or "
	    "ancestor-or-self::*/instance_attributes[@id-ref or nvpair[@id-ref "
	    "or (@name='local_access' and "
	    "(@value='vip' or @value='owner')) or "
	    "(@name='replication_access' and @value!='all' and @value!='')]])])]",
	    database);
}

/* Every database has a datadir, so the result is never empty. */
void
access_cib_values_path(const char *database, char ret_path[ACCESS_CIB_PATH_MAX])
{
	snprintf(ret_path, ACCESS_CIB_PATH_MAX,
	    "/cib[" JOINED "]/configuration/resources//primitive[@id='%s' and "
	    "not(@template or ancestor-or-self::*/instance_attributes[@id-ref or nvpair[@id-ref]] or "
	    "ancestor::*/instance_attributes/nvpair[" OURS "] or "
	    "instance_attributes[rule]/nvpair[" OURS "])]"
	    "/instance_attributes/nvpair[@name='datadir' or " OURS "]",
	    database);
}

/* Copies the value of a parameter; "" if it is not set. Returns false if it is
 * set twice, is too long, or has a character that XML escapes. */
static bool
find_value(const char *text, const char *name, char *ret_value, size_t size)
{
	static const char key[] = " value=\"";
	const char *at, *value;
	char attribute[64];
	size_t n;

	ret_value[0] = '\0';
	snprintf(attribute, sizeof(attribute), " name=\"%s\"", name);
	at = strstr(text, attribute);
	if (at == NULL)
		return true;
	if (strstr(at + 1, attribute) != NULL)
		return false;
	while (at > text && *at != '<')
		at--;
	value = strstr(at, key);
	if (value == NULL || value > at + strcspn(at, ">"))
		return true;
	value += strlen(key);
	n = strcspn(value, "\"&");
	if (value[n] != '"' || n >= size)
		return false;
	memcpy(ret_value, value, n);
	ret_value[n] = '\0';
	return true;
}

/* As for the agent, an invalid local_access means owner. */
void
access_cib_parse(const char *text, struct access_cib *ret_cib)
{
	struct access_cib cib = { .answer = ACCESS_CIB_FOUND };
	char access[64], release[64];

	memset(ret_cib, 0, sizeof(*ret_cib));
	if (strstr(text, " name=\"datadir\"") == NULL ||
	    !find_value(text, "local_access", access, sizeof(access)) ||
	    !find_value(text, "release", release, sizeof(release)) ||
	    !find_value(text, "regions", cib.regions, sizeof(cib.regions)) ||
	    !find_value(text, "replication_access", cib.replication_access,
		sizeof(cib.replication_access)))
		return;
	if (text_has_word_any_case("true yes on 1", release))
		cib = (struct access_cib){ .answer = ACCESS_CIB_FOUND };
	else if (strcmp(access, "vip") == 0)
		cib.access = LOCAL_ACCESS_VIP;
	else if (access[0] != '\0' && strcmp(access, "all") != 0)
		cib.access = LOCAL_ACCESS_OWNER;
	*ret_cib = cib;
}

/* Asks Pacemaker, and blocks. */
static void
access_cib_read(
    const char *database, struct moment deadline, struct access_cib *ret_cib)
{
	char path[ACCESS_CIB_PATH_MAX];
	const char *const values[] = { "cibadmin", "--query", "--xpath", path,
		NULL };
	const char *const is_open[] = { "cibadmin", "--query", "--node-path",
		"--xpath", path, NULL };
	struct run query = { .argv = values, .deadline = deadline };

	memset(ret_cib, 0, sizeof(*ret_cib));
	access_cib_values_path(database, path);
	if (run(&query, NULL)) {
		if (query.noutput < sizeof(query.output) - 1)
			access_cib_parse(query.output, ret_cib);
		return;
	}
	access_cib_path(database, path);
	query = (struct run){ .argv = is_open, .deadline = deadline };
	if (run(&query, NULL))
		ret_cib->answer = ACCESS_CIB_OPEN;
}

#define AGAIN_MS   60000
#define UNKNOWN_MS 10000 /* after a question without an answer */
#define SOON_MS    1000  /* least time between questions */
#define TOOLS_MS   5000

const struct access_cib *
access_cib_get(struct keeper *keeper, const char *database)
{
	struct access_cib_poll *state = &keeper->access_cib_poll;
	static const struct access_cib unknown;
	struct access_cib_entry *entry = NULL;

	for (unsigned i = 0; i < DATABASES_MAX; i++)
		if (strcmp(state->entries[i].name, database) == 0 ||
		    (entry == NULL && state->entries[i].name[0] == '\0'))
			entry = &state->entries[i];
	if (entry == NULL)
		return &unknown;
	TEXT_COPY(entry->name, database);
	entry->is_wanted = true;
	return &entry->cib;
}

static bool
read_all(const void *subject)
{
	const struct keeper *keeper = subject;
	const struct access_cib_poll *state = &keeper->access_cib_poll;

	for (unsigned i = 0; i < DATABASES_MAX; i++)
		if (state->entries[i].is_asked)
			access_cib_read(state->entries[i].name,
			    moment_after(moment_now(), TOOLS_MS),
			    &state->page[i]);
	return true;
}

static void
on_cib_read(void *context)
{
	struct keeper *keeper = context;
	struct access_cib_poll *state = &keeper->access_cib_poll;

	for (unsigned i = 0; i < DATABASES_MAX; i++)
		if (state->reader.is_done && state->entries[i].is_asked)
			state->entries[i].cib = state->page[i];
}

static int64_t
pause_ms(const struct keeper *keeper, const struct access_cib_entry *entry)
{
	if (!entry->is_asked ||
	    keeper->access_cib_poll.changes != cib_watch_count(keeper))
		return SOON_MS;
	return entry->cib.answer == ACCESS_CIB_UNKNOWN ? UNKNOWN_MS : AGAIN_MS;
}

void
access_cib_tick(struct keeper *keeper, struct moment now)
{
	struct access_cib_poll *state = &keeper->access_cib_poll;
	bool is_due = false;

	for (unsigned i = 0; i < DATABASES_MAX; i++) {
		struct access_cib_entry *entry = &state->entries[i];

		if (!entry->is_wanted)
			memset(entry, 0, sizeof(*entry));
		else if (moment_between_ms(state->asked_at, now) >=
			 pause_ms(keeper, entry))
			is_due = true;
		entry->is_wanted = false;
	}
	if (!is_due || background_task_is_under_way(&state->reader))
		return;
	state->page = keeper->io->background_task_share(
	    state->page, DATABASES_MAX * sizeof(*state->page));
	if (state->page == NULL)
		return;
	for (unsigned i = 0; i < DATABASES_MAX; i++)
		state->entries[i].is_asked = state->entries[i].name[0] != '\0';
	state->asked_at = now;
	state->changes = cib_watch_count(keeper);
	state->reader.may_be_left = true;
	keeper->io->background_task_begin(
	    &state->reader, read_all, keeper, on_cib_read, keeper);
}
