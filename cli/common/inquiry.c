/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/inquiry.h"

#include <string.h>
#include <unistd.h>

#include "cli/common/status_excerpt.h"
#include "cpg/client.h"
#include "cpg/status_socket.h"
#include "ocf/why.h"

#define ANSWER_MS 5000

static char text[ANSWER_TEXT_MAX + 1];

bool
inquiry_make(enum request_kind kind, const char *database,
    struct request *ret_request, struct why *why)
{
	memset(ret_request, 0, sizeof(*ret_request));
	ret_request->kind = kind;
	if (strlen(database) >= sizeof(ret_request->database)) {
		why_set(why, "the database's name is too long: %s", database);
		return false;
	}
	strcpy(ret_request->database, database);
	return true;
}

bool
inquiry_name_node(const char *node, struct request *request, struct why *why)
{
	if (strlen(node) >= sizeof(request->node)) {
		why_set(why, "the node's name is too long: %s", node);
		return false;
	}
	strcpy(request->node, node);
	return true;
}

bool
inquiry_tell(const struct request *request, struct why *why)
{
	struct answer answer;

	if (client_ask(request, moment_after(moment_now(), ANSWER_MS), &answer,
		text, sizeof(text), why) != CLIENT_ANSWERED)
		return false;
	*why = answer.why;
	if (answer.kind == ANSWER_DONE)
		return true;
	if (answer.why.text[0] == '\0')
		why_set(why, "the keeper refused without a reason");
	return false;
}

/* Returns false if this user is not in gaussha-status, or if the keeper has no
 * such socket: before 0.5.0 it had none. */
static bool
read_status(const char *database, bool *ret_ok, struct why *why)
{
	ssize_t n = status_socket_read(text, sizeof(text));

	if (n < 0)
		return false;
	*ret_ok = false;
	if (n == 0)
		why_set(why, "the keeper (gausshad) did not answer in time");
	else if (database[0] != '\0' && !status_excerpt_make(text, database))
		why_set(why, "the keeper knows no database of this name");
	else
		*ret_ok = true;
	return true;
}

bool
inquiry_text(enum request_kind kind, const char *database,
    const char **ret_text, struct why *why)
{
	static struct request request;
	bool ok;

	*ret_text = text;
	if (kind == REQUEST_STATUS && geteuid() != 0 &&
	    read_status(database, &ok, why))
		return ok;
	return inquiry_make(kind, database, &request, why) &&
	       inquiry_tell(&request, why);
}

bool
inquiry_document(enum request_kind kind, const char *database,
    struct json_document *ret_document, struct why *why)
{
	const char *answer;
	const char *error;

	if (!inquiry_text(kind, database, &answer, why))
		return false;
	if (!json_read_open(answer, strlen(answer), ret_document, why)) {
		why_prefix(why, "the keeper's answer is invalid");
		return false;
	}
	error = json_read_text(ret_document->root, "error");
	if (error[0] == '\0')
		return true;
	why_set(why, "the keeper reports: %s", error);
	json_read_close(ret_document);
	return false;
}
