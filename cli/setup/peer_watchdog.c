/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/peer_watchdog.h"

#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "cli/setup/pcsd.h"
#include "fencing/tolerance.h"
#include "lib/text.h"
#include "lib/translate.h"

struct peer_watchdog
peer_watchdog_of(const struct host_watchdog_verdict *verdict)
{
	struct peer_watchdog watchdog = { .exists = KNOWN_YES };

	if (verdict->kind == HOST_WATCHDOG_SOFTDOG ||
	    verdict->kind == HOST_WATCHDOG_HARDWARE)
		return watchdog;
	watchdog.exists = KNOWN_NO;
	watchdog.why = verdict->rejections;
	TEXT_COPY(watchdog.remedy, verdict->remedy);
	return watchdog;
}

unsigned
decide_watchdog_least_tolerance_s(const struct host_watchdog *host)
{
	struct host_watchdog assumed = *host;
	struct host_watchdog_verdict verdict;
	unsigned seconds;

	for (seconds = TOLERANCE_MIN_S; seconds <= TOLERANCE_MAX_S; seconds++) {
		watchdog_assume_tolerance(&assumed, seconds);
		decide_host_watchdog(&assumed, &verdict);
		if (peer_watchdog_of(&verdict).exists == KNOWN_YES)
			break;
	}
	return seconds;
}

struct peer_watchdog
decide_peer_watchdog_by_mark(
    bool has_device, unsigned least_s, unsigned tolerance_s)
{
	struct peer_watchdog watchdog = { .exists = KNOWN_NO,
		.remedy = "gaussha prepare" };

	if (!has_device)
		why_set(&watchdog.why, "it has no device " WATCHDOG_DEFAULT);
	else if (least_s > (tolerance_s != 0 ? tolerance_s : TOLERANCE_MAX_S))
		why_set(&watchdog.why,
		    "gaussha prepare has found no suitable device there");
	else
		watchdog.exists = KNOWN_YES;
	return watchdog;
}

void
decide_peer_watchdog(const char *node, const struct peer_watchdog *watchdog,
    struct findings *findings)
{
	if (watchdog->exists == KNOWN_NO)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, "watchdog",
			"%s has no working watchdog: %.300s. Provide one there, or accept with --soft-lease that nothing stops a primary whose keeper hangs",
			node[0] != '\0' ? node : _("this node"),
			watchdog->why.text),
		    "%s", watchdog->remedy);
	else if (watchdog->why.text[0] != '\0')
		findings_add(findings, SEVERITY_WARNING, "watchdog",
		    "%s could not be examined, and is never promoted if it has no watchdog: %.300s",
		    node, watchdog->why.text);
}

static bool
serve(const void *arguments, struct json *data, struct why *why)
{
	struct host_watchdog_verdict verdict;
	struct peer_watchdog watchdog;

	(void)arguments, (void)why;
	(void)watchdog_is_available(&verdict);
	watchdog = peer_watchdog_of(&verdict);
	envelope_add_members(data, &watchdog_reply_table,
	    &(struct watchdog_reply){ watchdog.exists == KNOWN_YES,
		watchdog.why.text, watchdog.remedy });
	return true;
}

const struct envelope_command peer_watchdog_command = { .name = "watchdog",
	.timeout_s = 30,
	.data = &watchdog_reply_table,
	.serve = serve };

static bool
ask_keeper(const char *name, struct peer_watchdog *ret_watchdog)
{
	static struct remote_nodes nodes;
	const struct watchdog_reply *reply;
	struct remote_node *node =
	    remote_read(&nodes) ? remote_find(&nodes, name) : NULL;

	if (node == NULL || !remote_ask(node, &peer_watchdog_command, NULL) ||
	    node->data == NULL)
		return false;
	reply = node->data;
	ret_watchdog->exists = reply->exists ? KNOWN_YES : KNOWN_NO;
	why_set(&ret_watchdog->why, "%s", reply->reason);
	TEXT_COPY(ret_watchdog->remedy, reply->remedy);
	return true;
}

void
peer_watchdog_observe(
    const char *node, unsigned tolerance_s, struct peer_watchdog *ret_watchdog)
{
	unsigned least_s;
	bool has_device;

	*ret_watchdog = (struct peer_watchdog){ .exists = KNOWN_NOT };
	if (!ask_keeper(node, ret_watchdog) &&
	    pcsd_marks_read_watchdog(
		node, &has_device, &least_s, &ret_watchdog->why))
		*ret_watchdog = decide_peer_watchdog_by_mark(
		    has_device, least_s, tolerance_s);
}
