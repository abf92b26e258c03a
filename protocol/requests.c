/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/requests.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lib/worker.h"

_Static_assert(offsetof(struct request_frame, arguments) == 2996 &&
		   offsetof(struct request_frame, extension) == 3528 &&
		   sizeof(struct answer) == 1832,
    "other releases need this layout");
_Static_assert(sizeof(struct qdevice_vote) <= 208 &&
		   sizeof(struct lease_evidence) <= 40 &&
		   sizeof(struct qdevice_occasion) <= 40,
    "an argument must fit into its place");

/* The places of the arguments in a frame. */
#define AT_DURATION    .at = 2996, .room = 4
#define AT_SENTENCE    .at = 3000, .room = REQUEST_TEXT_MAX
#define AT_NODE        .at = 3128, .room = REQUEST_NAME_MAX
#define AT_NUMBER      .at = 3192, .room = 4
#define AT_ADDRESS     .at = 3196, .room = REQUEST_NAME_MAX
#define AT_TIME        .at = 3264, .room = 8
#define AT_FLAG        .at = 3272, .room = 1
#define AT_SECOND_FLAG .at = 3273, .room = 1
#define AT_INTERVAL    .at = 3274, .room = 2
#define AT_VOTE        .at = 3280, .room = 208
#define AT_EVIDENCE    .at = 3488, .room = 40
#define AT_REGISTERED(member)                                                  \
	.at = offsetof(struct request_frame, registration.member), .room = 4
/* A tag has one meaning in all releases. */
#define TAG(number) .tag = (number)

#define ARGUMENT(kind, member, ...)                                            \
	{                                                                      \
#member, kind, offsetof(struct request, member),               \
		    sizeof(((struct request *)0)->member), __VA_ARGS__         \
	}
#define VALUE(member, place) ARGUMENT(ARGUMENT_VALUE, member, place)
#define FLAG(member, place)  ARGUMENT(ARGUMENT_FLAG, member, place)
#define TEXT(member, place)  ARGUMENT(ARGUMENT_TEXT, member, place)
#define CHARS(member, place) ARGUMENT(ARGUMENT_CHARS, member, place)
#define PAIR(first, second)                                                    \
	{                                                                      \
#first ", " #second, ARGUMENT_PAIR,                            \
		    offsetof(struct request, first), 2 * sizeof(uint32_t),     \
		    AT_SENTENCE                                                \
	}

static const struct request_description requests[] = {
	[REQUEST_REGISTER] = { "register", REQUEST_ROOT_ONLY,
	    "An agent registers its database. Every monitor repeats this, "
	    "because the keeper may have been restarted.",
	    .answer =
		"DONE with the cluster's state in `around`, and in `why` a "
		"problem that is no failure of the resource.",
	    .arguments = { FLAG(registers.is_anew, AT_FLAG),
		FLAG(registers.is_reload, AT_SECOND_FLAG),
		VALUE(registers.monitor_s, AT_INTERVAL),
		VALUE(registers.held, AT_NUMBER),
		VALUE(registers.monitor, TAG(1)),
		FLAG(registers.has_saved_rows, TAG(3)) } },
	[REQUEST_STAND_DOWN] = { "stand-down", REQUEST_ROOT_ONLY,
	    "The instance is about to be stopped on purpose, or `stays` after"
	    " all. Its end does not count as a failure, and it is not "
	    "promoted again until it has followed another primary, or no "
	    "other node may be promoted.",
	    .arguments = { FLAG(stays, AT_FLAG) } },
	[REQUEST_UNREGISTER] = { "unregister", REQUEST_ROOT_ONLY,
	    "After a stop action, the keeper stops watching the server, but "
	    "keeps the database's record.",
	    .answer = NULL },
	[REQUEST_RELOAD] = { "reload", REQUEST_ROOT_ONLY,
	    "An agent of 0.8.0 begins a reload-agent action. The keeper ignores it.",
	    .answer = NULL },
	[REQUEST_GRANT_ASK] = { "grant-ask", REQUEST_ROOT_ONLY,
	    "Requests the permission to promote this node's database.",
	    .answer = "As for grant-state.",
	    .arguments = { VALUE(grant.deadline_ms, AT_DURATION),
		TEXT(grant.cause, AT_SENTENCE) } },
	[REQUEST_GRANT_STATE] = { "grant-state", REQUEST_ROOT_ONLY,
	    "Returns the state of the requested promotion.",
	    .answer =
		"NO_GRANT, WAITING, REFUSED, GRANTED with `term`, WITHDRAWN or "
		"WRITABLE." },
	[REQUEST_GRANT_OVER] = { "grant-over", REQUEST_ROOT_ONLY,
	    "The promotion was abandoned: gs_ctl has exited and its file "
	    "`failover` is removed. Has no effect without a grant.",
	    .answer = NULL },
	[REQUEST_PAUSE] = { "pause", REQUEST_MEMBERS_TOO,
	    "Forbids promotions, or allows them again.",
	    .arguments = { FLAG(is_paused, AT_FLAG) } },
	[REQUEST_SWITCHOVER] = { "switchover", REQUEST_MEMBERS_TOO,
	    "Moves the primary to another node.",
	    .answer =
		"WAITING until the standby has shown that it receives WAL. DONE "
		"once the switchover has begun; it then ends by itself.",
	    .arguments = { TEXT(switchover.node, AT_NODE),
		TEXT(switchover.cause, AT_SENTENCE),
		VALUE(switchover.id, AT_NUMBER) } },
	[REQUEST_FORCE] = { "force", REQUEST_ROOT_ONLY,
	    "Promotes a node's database even if commits may be lost.",
	    .arguments = { TEXT(switchover.node, AT_NODE),
		TEXT(switchover.cause, AT_SENTENCE),
		VALUE(switchover.id, AT_NUMBER) } },
	[REQUEST_REARM] = { "rearm", REQUEST_ROOT_ONLY,
	    "With mode=lite, allows the next automatic failover.",
	    .answer = NULL },
	[REQUEST_STATUS] = { "status", REQUEST_MEMBERS_TOO,
	    "Returns the status of one database, or of all if none is named. "
	    "With `only_surveys`, all nodes read their disk usage and "
	    "settings again instead.",
	    .answer = "JSON follows.",
	    .arguments = { FLAG(only_surveys, AT_FLAG) } },
	[REQUEST_HISTORY] = { "history", REQUEST_MEMBERS_TOO,
	    "Returns the history of one database, or of all.",
	    .answer = "JSON follows." },
	[REQUEST_VOTE_STATUS] = { "vote-status", REQUEST_ROOT_ONLY,
	    "The quorum device reports its vote.",
	    .answer = "This node's state in `qdevice`.",
	    .arguments = { VALUE(vote.vote, AT_VOTE),
		VALUE(vote.evidence, AT_EVIDENCE),
		TEXT(vote.foreign_host, AT_SENTENCE) } },
	[REQUEST_OFF] = { "off", REQUEST_ROOT_ONLY,
	    "An administrator confirms that a node is off, and was off before"
	    " it could act alone. The client first only asks.",
	    .answer = "DONE with `occasion`, `heard_ms` and `alone_ms`.",
	    .arguments = { TEXT(off.node, AT_NODE),
		TEXT(off.cause, AT_SENTENCE), FLAG(off.confirms, AT_FLAG),
		VALUE(off.occasion, AT_EVIDENCE) } },
	[REQUEST_FENCE] = { "fence", REQUEST_ROOT_ONLY, "Fences a node.",
	    .answer = "WAITING, REFUSED, or DONE with the proof in `why`.",
	    .arguments = { TEXT(fence.node, AT_NODE),
		VALUE(fence.action, AT_NUMBER) } },
	[REQUEST_FENCE_LIST] = { "fence-list", REQUEST_ROOT_ONLY,
	    "Lists the configured nodes.",
	    .answer =
		"Lines of `NAME,ID,on` or `off` follow; a node is on if its "
		"keeper is in the group." },
	[REQUEST_FENCE_GATE] = { "fence-gate", REQUEST_ROOT_ONLY,
	    "Asks whether this node may have a node fenced by another device.",
	    .answer = "WAITING, REFUSED or DONE.",
	    .arguments = { TEXT(fence.node, AT_NODE),
		VALUE(fence.action, AT_NUMBER) } },
	[REQUEST_ADDRESS_ACQUIRE] = { "address-acquire", REQUEST_ROOT_ONLY,
	    "Requests a virtual IP for this node. Without a database, it "
	    "belongs to any that is registered here.",
	    .answer =
		"WAITING while another node may have it; `around.primary` names "
		"the node whose lease must expire. DONE with `around.is_vacated`.",
	    .arguments = { TEXT(address.ip, AT_ADDRESS),
		TEXT(address.fenced_node, AT_NODE),
		VALUE(address.fenced_at_s, AT_TIME) } },
	[REQUEST_ADDRESS_LEFT] = { "address-left", REQUEST_ROOT_ONLY,
	    "This node has removed the virtual IP.",
	    .arguments = { TEXT(address.ip, AT_ADDRESS) } },
	[REQUEST_ADDRESS_CONFLICT] = { "address-conflict", REQUEST_ROOT_ONLY,
	    "Another machine answers for a virtual IP that this node was "
	    "granted.",
	    .answer =
		"WAITING while the member `around.primary` has it and is about to"
		" remove it. DONE if no member has it.",
	    .arguments = { TEXT(address.ip, AT_ADDRESS) } },
	[REQUEST_RELEASE] = { "release", REQUEST_ROOT_ONLY,
	    "The keepers forget a database that no node manages any more, so "
	    "that a later one of this name starts afresh.",
	    .answer = NULL },
	[REQUEST_TASK] = { "task", REQUEST_ROOT_ONLY,
	    "Orders the restart or rebuild of a standby.",
	    .answer = "DONE once the order is sent.",
	    .arguments = { VALUE(task.kind, AT_NUMBER),
		TEXT(task.node, AT_NODE), TEXT(task.source, AT_ADDRESS) } },
	[REQUEST_TASK_CLAIM] = { "task-claim", REQUEST_ROOT_ONLY,
	    "The agent begins the ordered restart or rebuild.",
	    .answer =
		"DONE; `why` has the source of a rebuild, or is empty for the "
		"primary." },
	[REQUEST_NEW_PEER] = { "new-peer", REQUEST_ROOT_ONLY,
	    "A new machine replaces a node: every keeper changes the address "
	    "in its database's settings.",
	    .arguments = { TEXT(new_peer.from, AT_NODE),
		TEXT(new_peer.to, AT_ADDRESS) } },
	[REQUEST_SERVER] = { "server", REQUEST_ROOT_ONLY,
	    "Returns the state of the server, if the keeper has observed it "
	    "recently.",
	    .answer = "`struct seen_server` follows." },
	[REQUEST_CHECKPOINT] = { "checkpoint", REQUEST_ROOT_ONLY,
	    "The primary here is about to be stopped, and should write a "
	    "checkpoint. Without a database, all do.",
	    .answer = "WAITING while it does." },
	[REQUEST_SETTINGS] = { "settings", REQUEST_ROOT_ONLY,
	    "Requests a piece of the primary's settings, for a node on which "
	    "the database has never run.",
	    .answer = "WAITING for the other nodes. After DONE, `struct "
		      "primary_settings` follows.",
	    .arguments = { VALUE(settings_offset, AT_NUMBER) } },
	[REQUEST_CLOSE] = { "close", REQUEST_ROOT_ONLY,
	    "All nodes set the rules of local_access=owner for a database "
	    "that has no resource yet.",
	    .answer = "WAITING until all have reported the rules.",
	    .arguments = { TEXT(close.owner, AT_SENTENCE),
		VALUE(close.port, AT_REGISTERED(port)),
		VALUE(close.nnodes, AT_REGISTERED(ndatabases)) } },
	[REQUEST_DRAIN] = { "drain", REQUEST_MEMBERS_TOO,
	    "The primary of this term accepts no new writes for a while.",
	    .arguments = { VALUE(drain.term, AT_NUMBER),
		VALUE(drain.for_ms, AT_DURATION) } },
	[REQUEST_PARTS] = { "parts", REQUEST_ROOT_ONLY,
	    "The other nodes collect their parts of a gaussha report.",
	    .arguments = { VALUE(parts.id, AT_NUMBER),
		PAIR(parts.from_s, parts.to_s) } },
	[REQUEST_REGION] = { "region", REQUEST_ROOT_ONLY,
	    "Returns this node's role in its region, or changes which region "
	    "leads.",
	    .answer =
		"For the role: `around`, and the source of a rebuild in `why`.",
	    .arguments = { VALUE(region.action, AT_NUMBER),
		FLAG(region.only_asks, AT_FLAG),
		TEXT(region.cause, AT_SENTENCE) } },
	[REQUEST_REMOTE] = { "remote", REQUEST_ROOT_ONLY,
	    "Starts a command on another node.",
	    .answer = "One byte follows: `enum remote_state`.",
	    .arguments = { VALUE(remote.id, AT_NUMBER),
		PAIR(remote.node, remote.command) } },
	[REQUEST_FAILOVER_WAITS] = { "failover-waits", REQUEST_ROOT_ONLY,
	    "A start action asks whether a failover waits for its end.",
	    .answer = "DONE if one does." },
	[REQUEST_SOURCE] = { "source", REQUEST_ROOT_ONLY,
	    "Asks from which node this node's standby would be rebuilt, or "
	    "was last rebuilt.",
	    .answer =
		"WAITING if there is none, REFUSED if it is in the other region. "
		"After DONE, `struct copy_source` follows.",
	    .arguments = { FLAG(wants_last_source, AT_FLAG) } },
	[REQUEST_REBUILD_ERROR] = { "rebuild-error", REQUEST_ROOT_ONLY,
	    "The agent's rebuild has failed or is not permitted.",
	    .arguments = { FLAG(rebuild_error.ends_order, AT_FLAG),
		CHARS(rebuild_error.text, TAG(2)) } },
	[REQUEST_REBUILD_CHECKED] = { "rebuild-checked", REQUEST_ROOT_ONLY,
	    "The ordered rebuild can succeed, so the standby may leave the "
	    "synchronous ones.",
	    .answer = NULL },
	[REQUEST_SWITCHOVER_TRIAL] = { "switchover-trial", REQUEST_MEMBERS_TOO,
	    "Like switchover, but the primary stays.",
	    .answer =
		"DONE; `around.primary` names the node that would take over, or "
		"is empty and `why` has the reason.",
	    .arguments = { TEXT(switchover.node, AT_NODE),
		TEXT(switchover.cause, AT_SENTENCE),
		VALUE(switchover.id, AT_NUMBER) } },
};

const struct request_description *
request_describe(uint32_t kind)
{
	return kind > 0 && kind < sizeof(requests) / sizeof(requests[0])
		   ? &requests[kind]
		   : NULL;
}

static const struct request_argument *
arguments_of(uint32_t kind)
{
	return requests[request_describe(kind) == NULL ? 0 : kind].arguments;
}

/* Precedes each value in the extension. The tag 0 ends the list. */
struct extension_entry {
	uint16_t tag, size;
};

/* Appends the value to the extension, unless it is zero. Returns the number of
 * bytes. The table's values all fit. */
static size_t
put_tagged(const struct request_argument *argument, const char *value,
    unsigned char *to)
{
	struct extension_entry entry = { argument->tag, argument->size };
	bool is_given = false;

	if (argument->type == ARGUMENT_CHARS)
		entry.size = (uint16_t)strnlen(value, argument->size);
	for (size_t i = 0; i < entry.size; i++)
		is_given |= value[i] != 0;
	if (!is_given)
		return 0;
	memcpy(to, &entry, sizeof(entry));
	memcpy(to + sizeof(entry), value, entry.size);
	return sizeof(entry) + entry.size;
}

static bool
put_text(const char *text, char *to, size_t room)
{
	return text == NULL || (size_t)snprintf(to, room, "%s", text) < room;
}

static bool
put_placed(const struct request_argument *argument, const char *value, char *to,
    struct why *why)
{
	const char *text;
	uint32_t pair[2];

	if (argument->type == ARGUMENT_TEXT) {
		memcpy(&text, value, sizeof(text));
		return put_text(text, to, argument->room) ||
		       why_fail(why, "the node's name is too long: %s", text);
	}
	if (argument->type == ARGUMENT_PAIR) {
		memcpy(pair, value, sizeof(pair));
		snprintf(to, argument->room, "%u %u", pair[0], pair[1]);
	} else {
		memcpy(to, value, argument->size);
	}
	return true;
}

size_t
request_put(const struct request *request, struct request_frame *ret_frame,
    struct why *why)
{
	size_t n = offsetof(struct request_frame, extension);
	unsigned char *bytes = memset(ret_frame, 0, sizeof(*ret_frame));

	ret_frame->version = REQUEST_VERSION;
	ret_frame->kind = request->kind;
	if (!put_text(
		request->database, ret_frame->database, REQUEST_NAME_MAX)) {
		why_set(why, "the database's name is too long: %s",
		    request->database);
		return 0;
	}
	if (request->registration != NULL)
		ret_frame->registration = *request->registration;
	for (const struct request_argument *argument =
		 arguments_of(request->kind);
	     argument->name != NULL; argument++) {
		const char *value = (const char *)request + argument->offset;

		if (argument->tag != 0)
			n += put_tagged(argument, value, bytes + n);
		else if (!put_placed(argument, value,
			     (char *)bytes + argument->at, why))
			return 0;
	}
	return n;
}

/* Returns the value with this tag and sets *ret_size, or returns NULL. */
static char *
find_tagged(struct request_frame *frame, uint16_t tag, size_t *ret_size)
{
	struct extension_entry entry;

	for (size_t at = sizeof(entry); at <= sizeof(frame->extension);
	     at += entry.size + sizeof(entry)) {
		memcpy(&entry, frame->extension + at - sizeof(entry),
		    sizeof(entry));
		if (entry.tag == 0 ||
		    at + entry.size > sizeof(frame->extension))
			break;
		*ret_size = entry.size;
		if (entry.tag == tag)
			return (char *)frame->extension + at;
	}
	return NULL;
}

static void
get_argument(struct request_frame *frame,
    const struct request_argument *argument, char *value)
{
	size_t n = argument->room;
	char *from = argument->tag != 0 ? find_tagged(frame, argument->tag, &n)
					: (char *)frame + argument->at;
	uint32_t pair[2];

	if (from == NULL || n == 0)
		return;
	switch (argument->type) {
	case ARGUMENT_VALUE:
		memcpy(value, from, n < argument->size ? n : argument->size);
		break;
	case ARGUMENT_FLAG:
		*value = *from != 0;
		break;
	case ARGUMENT_TEXT:
		from[n - 1] = '\0';
		memcpy(value, &from, sizeof(from));
		break;
	case ARGUMENT_CHARS:
		memcpy(
		    value, from, n < argument->size ? n : argument->size - 1U);
		break;
	case ARGUMENT_PAIR:
		from[n - 1] = '\0';
		pair[0] = (uint32_t)strtoul(from, &from, 10);
		pair[1] = (uint32_t)strtoul(from, NULL, 10);
		memcpy(value, pair, sizeof(pair));
		break;
	}
}

bool
request_get(
    struct request_frame *frame, size_t size, struct request *ret_request)
{
	struct request_registration *of = &frame->registration;

	if (size < offsetof(struct request_frame, extension) ||
	    frame->version != REQUEST_VERSION ||
	    of->nsync_targets > REQUEST_SYNC_TARGETS_MAX)
		return false;
	UNTRUSTED_END_TEXT(frame->database);
	UNTRUSTED_END_TEXT(of->node);
	UNTRUSTED_END_TEXT(of->datadir);
	UNTRUSTED_END_TEXT(of->regions);
	UNTRUSTED_END_TEXT(of->gausshome);
	UNTRUSTED_END_TEXT(of->replication_access);
	UNTRUSTED_END_TEXT(of->watchdog);
	UNTRUSTED_END_TEXT(of->zone);
	UNTRUSTED_END_TEXT(of->sick);
	UNTRUSTED_END_TEXT(of->metadatabase);
	memset(ret_request, 0, sizeof(*ret_request));
	ret_request->kind = (enum request_kind)frame->kind;
	ret_request->database = frame->database;
	ret_request->registration = of;
	for (const struct request_argument *argument =
		 arguments_of(frame->kind);
	     argument->name != NULL; argument++)
		get_argument(
		    frame, argument, (char *)ret_request + argument->offset);
	return frame->kind != REQUEST_VOTE_STATUS ||
	       ret_request->vote.vote.nnodes <= QDEVICE_NODES_MAX;
}
