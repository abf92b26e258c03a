/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/keeper_calls.h"

#include "protocol/client.h"

#define ANSWER_MS 5000

static bool
ask(const struct request *request, struct answer *ret_answer, char *text,
    size_t size, struct why *why)
{
	return client_ask(request, moment_after(moment_now(), ANSWER_MS),
		   ret_answer, text, size, why) == CLIENT_ANSWERED;
}

static bool
obtain(const struct request *request, char *text, size_t size, struct why *why)
{
	struct answer answer;

	if (!ask(request, &answer, text, size, why))
		return false;
	*why = answer.why;
	if (answer.kind != ANSWER_DONE && why->text[0] == '\0')
		why_set(why, "the keeper refused without a reason");
	return answer.kind == ANSWER_DONE;
}

#define OBTAIN(...) obtain(&(struct request){ __VA_ARGS__ }, NULL, 0, why)

bool
keeper_pause(const char *database, bool is_paused, struct why *why)
{
	return OBTAIN(.kind = REQUEST_PAUSE, .database = database,
	    .is_paused = is_paused);
}

bool
keeper_rearm(const char *database, struct why *why)
{
	return OBTAIN(.kind = REQUEST_REARM, .database = database);
}

bool
keeper_release(const char *database, struct why *why)
{
	return OBTAIN(.kind = REQUEST_RELEASE, .database = database);
}

bool
keeper_survey(const char *database, struct why *why)
{
	return OBTAIN(.kind = REQUEST_STATUS, .database = database,
	    .only_surveys = true);
}

bool
keeper_drain(const char *database, struct request_drain drain, struct why *why)
{
	return OBTAIN(.kind = REQUEST_DRAIN, .database = database,
	    .drain = drain);
}

bool
keeper_order_task(
    const char *database, struct request_task_order task, struct why *why)
{
	return OBTAIN(.kind = REQUEST_TASK, .database = database, .task = task);
}

bool
keeper_order_region(
    const char *database, struct request_region_order order, struct why *why)
{
	return OBTAIN(.kind = REQUEST_REGION, .database = database,
	    .region = order);
}

bool
keeper_replace_peer(
    const char *database, struct request_new_peer peer, struct why *why)
{
	return OBTAIN(.kind = REQUEST_NEW_PEER, .database = database,
	    .new_peer = peer);
}

bool
keeper_close_ports(
    const char *database, struct request_close rules, struct why *why)
{
	return OBTAIN(.kind = REQUEST_CLOSE, .database = database,
	    .close = rules);
}

bool
keeper_collect_parts(struct request_parts parts, struct why *why)
{
	return OBTAIN(.kind = REQUEST_PARTS, .parts = parts);
}

bool
keeper_read_json(enum request_kind kind, const char *database,
    char ret_text[ANSWER_TEXT_MAX + 1], struct why *why)
{
	struct request request = { .kind = kind, .database = database };

	return obtain(&request, ret_text, ANSWER_TEXT_MAX + 1, why);
}

bool
keeper_switchover(enum request_kind kind, const char *database,
    struct request_switchover switchover, struct answer *ret_answer,
    struct why *why)
{
	struct request request = {
		.kind = kind, .database = database, .switchover = switchover
	};

	return ask(&request, ret_answer, NULL, 0, why);
}

bool
keeper_confirm_off(
    struct request_off off, struct answer *ret_answer, struct why *why)
{
	struct request request = { .kind = REQUEST_OFF, .off = off };

	return ask(&request, ret_answer, NULL, 0, why);
}

enum remote_state
keeper_call_remote(struct remote_call call, struct why *why)
{
	struct request request = { .kind = REQUEST_REMOTE, .remote = call };
	char state[2] = "";

	return obtain(&request, state, sizeof(state), why)
		   ? (enum remote_state)state[0]
		   : REMOTE_NOT_SENT;
}
