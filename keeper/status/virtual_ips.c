/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/virtual_ips.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "keeper/database.h"
#include "keeper/databases.h"
#include "keeper/keeper.h"
#include "keeper/pacemaker/cib_watch.h"
#include "lib/background_task.h"
#include "lib/run.h"
#include "ocf/pacemaker.h"

#define CHANGED_MS 5000 /* least time between queries */
#define FAILED_MS  15000
#define AGAIN_MS   300000 /* in case a change was missed */
#define TOOL_MS    10000
/* Exit status of cibadmin if nothing matches (CRM_EX_NOSUCH). */
#define STATUS_NO_SUCH 105

void
virtual_ips_parse(const char *text, struct virtual_ips *ret_ips)
{
	static const char key[] = " value=\"";
	struct in6_addr bytes;

	ret_ips->n = 0;
	while (ret_ips->n < VIRTUAL_IPS_MAX &&
	       (text = strstr(text, key)) != NULL) {
		char *address = ret_ips->addresses[ret_ips->n];
		size_t n;

		text += strlen(key);
		n = strcspn(text, "\"/");
		if (text[n] == '\0' || n >= INET6_ADDRSTRLEN)
			continue;
		memcpy(address, text, n);
		address[n] = '\0';
		if (inet_pton(AF_INET, address, &bytes) == 1 ||
		    inet_pton(AF_INET6, address, &bytes) == 1)
			ret_ips->n++;
	}
}

const struct virtual_ips *
virtual_ips_get(const struct keeper *keeper, const char *database)
{
	const struct virtual_ip_poll *state = &keeper->virtual_ip_poll;

	for (unsigned i = 0; i < DATABASES_MAX; i++)
		if (strcmp(state->entries[i].database, database) == 0)
			return &state->entries[i].ips;
	return NULL;
}

/* Runs in a child process. */
static bool
query_all(const void *subject)
{
	const struct keeper *keeper = subject;
	const struct virtual_ip_poll *state = &keeper->virtual_ip_poll;
	char path[PACEMAKER_VIPS_PATH_MAX];
	const char *const argv[] = { "cibadmin", "--query", "--xpath", path,
		NULL };

	memset(state->shared, 0, sizeof(state->entries));
	for (unsigned i = 0; i < keeper->databases.n; i++) {
		const struct database *database = &keeper->databases.all[i];
		struct run query = { .argv = argv,
			.deadline = moment_after(moment_now(), TOOL_MS) };

		snprintf(state->shared[i].database, WIRE_NAME_MAX, "%s",
		    database->name);
		pacemaker_vips_path(database->name, path);
		if (run(&query, NULL))
			virtual_ips_parse(query.output, &state->shared[i].ips);
		else if (query.exit_status != STATUS_NO_SUCH)
			return false;
	}
	return true;
}

static void
on_queried(void *context)
{
	struct keeper *keeper = context;
	struct virtual_ip_poll *state = &keeper->virtual_ip_poll;

	if (state->reader.is_done)
		memcpy(state->entries, state->shared, sizeof(state->entries));
}

static int64_t
interval_ms(const struct keeper *keeper)
{
	const struct virtual_ip_poll *state = &keeper->virtual_ip_poll;

	if (state->changes != cib_watch_count(keeper))
		return CHANGED_MS;
	if (!state->reader.is_done)
		return FAILED_MS;
	DATABASES_EACH (database, keeper)
		if (virtual_ips_get(keeper, database->name) == NULL)
			return CHANGED_MS;
	return AGAIN_MS;
}

void
virtual_ips_tick(struct keeper *keeper, struct moment now)
{
	struct virtual_ip_poll *state = &keeper->virtual_ip_poll;

	if (databases_at(keeper, 0) == NULL ||
	    databases_are_promoting(keeper) ||
	    background_task_is_under_way(&state->reader) ||
	    moment_between_ms(state->queried_at, now) < interval_ms(keeper))
		return;
	state->shared = keeper->io->background_task_share(
	    state->shared, sizeof(state->entries));
	if (state->shared == NULL)
		return;
	state->queried_at = now;
	state->changes = cib_watch_count(keeper);
	state->reader.may_be_left = true;
	keeper->io->background_task_begin(
	    &state->reader, query_all, keeper, on_queried, keeper);
}
