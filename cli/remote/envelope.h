/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * envelope.h - encodes a command for another node, and its reply.  Pure.
 *
 *   {"command":"tolerate","arguments":{"verb":"show","seconds":30}}
 *   {"data":{"file_s":2},"result":"done","reason":""}
 *
 * The result is "done", "failed", or "unknown" if the node does not have the
 * command.  Other releases may send more or fewer members, so zero or "" must
 * be a safe value of each.  In a reply, bytes that are not UTF-8 become "?".
 *
 * cli/remote/remote.h sends the commands, and cli/remote/remote_server.c lists
 * them.
 */
#ifndef CLI_REMOTE_ENVELOPE_H
#define CLI_REMOTE_ENVELOPE_H

#include "cli/cluster/json_table.h"
#include "lib/json.h"
#include "lib/why.h"
#include "protocol/remote_command.h"

#define ENVELOPE_REPLY_MAX ((size_t)2 * 1024 * 1024)

struct envelope_command {
	const char *name;
	/* After this time the command and its children are killed. */
	unsigned timeout_s;
	/*
	 * The tables of the request's and the reply's JSON; NULL if it is
	 * empty.
	 */
	const struct json_table *arguments, *data;
	/*
	 * Carries out the command, as root in a new process. It must validate
	 * the arguments. It adds members to the JSON object "data", which is
	 * sent even after a failure.
	 */
	bool (*serve)(
	    const void *arguments, struct json *data, struct why *why);
};

enum envelope_result {
	ENVELOPE_DONE,
	ENVELOPE_FAILED,
	ENVELOPE_UNKNOWN,
};

/* A parsed request or reply.  Starts as all zeros. */
struct envelope {
	const char *command;         /* a request's command name */
	const char *language;        /* the language of a request, or "" */
	enum envelope_result result; /* only in a reply */
	const char *reason;          /* a reply's error message */
	const void *body; /* a request's arguments, or a reply's data */

	void *members;
	struct json_storage *storage;
};

/*
 * Adds those members of the structure to the JSON that have a row in the table.
 * A NULL string becomes "". Returns false if a text is not UTF-8.
 */
bool envelope_add_members(
    struct json *json, const struct json_table *table, const void *structure);

/* Returns false if the request does not fit, or a text is not UTF-8. */
bool envelope_format_request(const struct envelope_command *command,
    const void *arguments, char *text, size_t size);

/*
 * Adds the user's language to a formatted request, unless it does not fit. The
 * receiving node then sends the translations of its texts in a line before the
 * reply; see cli/terminal/language.h.
 */
void envelope_add_language(char *text, size_t size, const char *language);

/*
 * These two functions enclose a reply; the caller adds the members of "data"
 * between the calls. If those members do not fit, the reply becomes a failure
 * without data.
 */
struct json envelope_begin_reply(char *text, size_t size);
void envelope_end_reply(
    struct json *reply, enum envelope_result result, const char *reason);

/*
 * These parse a request or a reply, after freeing the previous content of
 * *envelope. With a NULL table they skip the body. If the output has several
 * lines, the last one that begins like a reply is parsed.
 */
bool envelope_parse_request(const char *text, const struct json_table *table,
    struct envelope *envelope, struct why *why);
bool envelope_parse_reply(const char *output, const struct json_table *table,
    struct envelope *envelope, struct why *why);
void envelope_close(struct envelope *envelope);

#endif
