/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/address_permit.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "lib/file.h"
#include "lib/log.h"
#include "lib/own_files.h"
#include "lib/text.h"
#include "lib/why.h"
#include "ocf/fence_events.h"
#include "protocol/client.h"
#include "protocol/files.h"

#define ASK_MS     2000 /* a keeper normally answers within 2 ms */
#define AGAIN_MS   20
#define LEFT_MS    500
#define HISTORY_MS 2000
/* The time between two reads of Pacemaker's fencing history. */
#define HISTORY_POLL_MS 300

static bool
is_auto(const char *database)
{
	return strcmp(database, "auto") == 0;
}

static bool
is_none(const char *database)
{
	return strcmp(database, "none") == 0;
}

/*
 * Returns true if a database is registered with the keeper on this node. A
 * keeper that does not reply is then assumed to be absent only for a moment.
 */
static bool
has_registration(void)
{
	DIRECTORY_EACH (entry, OWN_DIRECTORY_RUN)
		if (text_matches_any(
			entry.name, TEXT_LIST("?*." RUN_SUFFIX_REGISTERED), 0))
			return true;
	return false;
}

static struct request
make_request(enum request_kind kind, const char *address, const char *database)
{
	return (struct request){ .kind = kind,
		.database = is_auto(database) ? "" : database,
		.address.ip = address };
}

/*
 * If the keeper is waiting for another node that may still have the address,
 * adds the time at which that node was last fenced to the next request. After a
 * fencing by a power switch, the keeper need not wait any longer.
 */
static void
read_fencing_history(const struct answer *answer, struct request *request,
    struct moment *read_at, struct moment deadline)
{
	static struct fence_events events;
	static char node[REQUEST_NAME_MAX];
	struct moment now = moment_now();

	if (answer->around.primary[0] == '\0' ||
	    moment_between_ms(*read_at, now) < HISTORY_POLL_MS)
		return;
	*read_at = now;
	TEXT_COPY(node, answer->around.primary);
	request->address.fenced_node = node;
	if (!fence_events_read(
		node, moment_within(deadline, HISTORY_MS), &events))
		events.n = 0;
	request->address.fenced_at_s = fence_events_newest_s(&events, node);
}

bool
address_permit_acquire(const char *address, const char *database,
    struct moment deadline, bool *ret_is_vacated, struct why *why)
{
	struct request request =
	    make_request(REQUEST_ADDRESS_ACQUIRE, address, database);
	struct moment read_at = MOMENT_UNSET;
	struct answer answer;

	*ret_is_vacated = false;
	if (is_none(database))
		return true;
	for (bool is_first = true;; is_first = false) {
		enum client_outcome outcome = client_ask(&request,
		    moment_within(deadline, ASK_MS), &answer, NULL, 0, why);
		bool has_answer = outcome == CLIENT_ANSWERED;

		if (outcome == CLIENT_NO_KEEPER && is_auto(database) &&
		    !has_registration())
			return true;
		if (has_answer && answer.kind == ANSWER_DONE)
			break;
		if (has_answer)
			*why = answer.why;
		if ((has_answer && answer.kind == ANSWER_REFUSED) ||
		    moment_has_passed(deadline))
			return why_fail_in(why, "%s is not taken", address);
		if (is_first)
			log_info("%s is not taken yet: %s", address, why->text);
		if (has_answer)
			read_fencing_history(
			    &answer, &request, &read_at, deadline);
		(void)poll(NULL, 0, AGAIN_MS);
	}
	*ret_is_vacated = answer.around.is_vacated;
	why->text[0] = '\0';
	return true;
}

void
address_permit_contest(const char *address, const char *database,
    struct moment deadline, char ret_node[NODE_NAME_MAX])
{
	struct request request =
	    make_request(REQUEST_ADDRESS_CONFLICT, address, database);
	struct answer answer;

	ret_node[0] = '\0';
	if (!is_none(database) &&
	    client_ask(&request, moment_within(deadline, ASK_MS), &answer, NULL,
		0, NULL) == CLIENT_ANSWERED &&
	    answer.kind == ANSWER_WAITING)
		snprintf(ret_node, NODE_NAME_MAX, "%s", answer.around.primary);
}

void
address_permit_await_checkpoint(const char *database, struct moment deadline)
{
	if (!is_none(database))
		client_await_checkpoint(
		    is_auto(database) ? "" : database, deadline);
}

void
address_permit_left(
    const char *address, const char *database, struct moment deadline)
{
	struct request request =
	    make_request(REQUEST_ADDRESS_LEFT, address, database);
	struct answer answer;

	if (!is_none(database))
		(void)client_ask(&request, moment_within(deadline, LEFT_MS),
		    &answer, NULL, 0, NULL);
}
