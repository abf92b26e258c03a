/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/fence_events.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "ocf/pacemaker.h"
#include "ocf/xpath.h"

#define SUCCESSES                                                              \
	"//fence_event[@status='success' and (@action='off' or @action='reboot')]"

/*
 * Reads one fencing from the history. Returns false if it has no target or no
 * time. Any other name that is too long is left empty.
 */
static bool
read_event(const struct xpath_element *element, struct fence_event *ret_event)
{
	memset(ret_event, 0, sizeof(*ret_event));
	(void)xpath_copy(element, "target", ret_event->target, FENCE_NAME_MAX);
	(void)xpath_copy(
	    element, "delegate", ret_event->delegate, FENCE_NAME_MAX);
	(void)xpath_copy(element, "client", ret_event->client, FENCE_NAME_MAX);
	(void)xpath_copy(element, "origin", ret_event->origin, FENCE_NAME_MAX);
	ret_event->when_s =
	    xpath_time_s(xpath_attribute(element, "completed"), false);
	return ret_event->target[0] != '\0' && ret_event->when_s != 0;
}

static void
add_event(struct fence_events *events, const struct fence_event *event)
{
	struct fence_event *oldest = events->events;

	if (events->n < FENCE_EVENTS_MAX) {
		events->events[events->n++] = *event;
		return;
	}
	for (unsigned i = 1; i < events->n; i++)
		if (events->events[i].when_s < oldest->when_s)
			oldest = &events->events[i];
	if (event->when_s > oldest->when_s)
		*oldest = *event;
}

bool
fence_events_parse(
    const struct xpath_element *document, struct fence_events *ret_events)
{
	struct fence_event event;

	ret_events->n = 0;
	XPATH_EACH (one, document, SUCCESSES)
		if (read_event(one, &event))
			add_event(ret_events, &event);
	return xpath_close(document);
}

bool
fence_events_read(
    const char *node, struct moment deadline, struct fence_events *ret_events)
{
	char option[NODE_NAME_MAX + 16];
	/* Without --verbose stonith_admin prints only one event, the oldest. */
	const char *const argv[] = { "stonith_admin", option, "--verbose",
		"--output-as=xml", NULL };

	snprintf(option, sizeof(option), "--history=%s", node);
	return fence_events_parse(xpath_run(argv, deadline), ret_events);
}

int64_t
fence_events_newest_s(const struct fence_events *events, const char *node)
{
	int64_t newest = 0;

	for (unsigned i = 0; i < events->n; i++)
		if (strcmp(events->events[i].target, node) == 0 &&
		    events->events[i].when_s > newest)
			newest = events->events[i].when_s;
	return newest;
}
