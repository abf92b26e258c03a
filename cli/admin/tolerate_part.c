/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/tolerate_part.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "cli/admin/decide_tolerate.h"
#include "cli/check/observe_check.h"
#include "cli/check/observe_watchdogs.h"
#include "cli/inquiry.h"
#include "cli/items.h"
#include "cli/lock_file.h"
#include "cli/quorum_file.h"
#include "cli/tolerance_settings.h"

#define LOCK_MS      15000
#define LOCK_POLL_MS 100

static struct check_facts facts;
static char before[COROSYNC_CONF_MAX], after[COROSYNC_CONF_MAX];

/* The reload must not put half of such a change into effect. */
static bool
has_present_votes(struct why *why)
{
	static struct settings file;

	why_set(why,
	    "corosync.conf has other nodes or votes than are in effect: finish gaussha add, remove or quorum first");
	return settings_of_file(before, &file) &&
	       settings_nodes(&file) == facts.corosync.nnodes &&
	       settings_number(&file, "quorum.device.votes", -1) ==
		   facts.corosync.device_votes;
}

static bool
edit_text(unsigned seconds, struct why *why)
{
	struct tolerance_timers timers = tolerance_timers(seconds);

	return quorum_file_read(before, why) &&
	       corosync_conf_set_timers(before, &timers, after, why) &&
	       has_present_votes(why);
}

static bool
try_tolerance(unsigned seconds, struct why *why)
{
	struct host_watchdog limits;

	why_set(why,
	    "a gaussha add, remove, replace, tolerate or upgrade is running: wait until it ends");
	if (lock_file_are_nodes_locked())
		return false;
	observe_cluster(&facts.cluster);
	observe_watchdogs(&facts);
	observe_watchdogs_assume(&limits, seconds);
	return decide_tolerate_node(&facts, seconds, limits.limit_s, why) &&
	       edit_text(seconds, why);
}

/* The part of an interrupted command may still have the lock. */
static bool
write_tolerance(unsigned seconds, struct why *why)
{
	struct moment until = moment_after(moment_now(), LOCK_MS);

	while (!quorum_file_lock(why)) {
		if (moment_left_ms(until, moment_now()) == 0)
			return false;
		(void)poll(NULL, 0, LOCK_POLL_MS);
	}
	return edit_text(seconds, why) &&
	       (strcmp(before, after) == 0 || quorum_file_replace(after, why));
}

static bool
print_state(struct why *why)
{
	struct json_document status;

	if (!inquiry_document(REQUEST_STATUS, "", &status, why))
		return false;
	printf("tolerance %u %u %u\n", facts.corosync.file_complete_s,
	    facts.corosync.complete_s,
	    (unsigned)json_read_number(status.root, "tolerance_s"));
	json_read_close(&status);
	return true;
}

static bool
run_part(struct why *why)
{
	char verb[8], number[8];
	unsigned seconds;

	why_set(why, "the request is not understood");
	if (scanf("%7s %7s", verb, number) != 2 ||
	    !items_have("show try write", verb) ||
	    !tolerance_settings_parse(number, &seconds))
		return false;
	observe_corosync(&facts.corosync);
	why_set(why, "Corosync does not answer");
	if (!facts.corosync.runs)
		return false;
	if (strcmp(verb, "try") == 0 && facts.corosync.complete_s != seconds &&
	    !try_tolerance(seconds, why))
		return false;
	if (strcmp(verb, "write") == 0 && !write_tolerance(seconds, why))
		return false;
	return print_state(why);
}

int
tolerate_part_main(void)
{
	struct why why;

	if (run_part(&why))
		return 0;
	puts(why.text);
	return 1;
}

bool
tolerate_part_parse(const char *output, struct tolerate_state *ret_state)
{
	const char *line = strstr(output, "tolerance ");

	return line != NULL &&
	       sscanf(line, "tolerance %3u %3u %3u", &ret_state->file_s,
		   &ret_state->corosync_s, &ret_state->keeper_s) == 3;
}
