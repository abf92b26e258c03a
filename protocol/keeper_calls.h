/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper_calls.h - the commands' requests to the keeper of this node. The table
 * in requests.c describes them.
 *
 * A call returns false and sets *why if no keeper answers within five seconds.
 */
#ifndef PROTOCOL_KEEPER_CALLS_H
#define PROTOCOL_KEEPER_CALLS_H

#include "protocol/request.h"

/* These also fail unless the answer is ANSWER_DONE. *why is then the keeper's
 * remark, or "". */
bool keeper_pause(const char *database, bool is_paused, struct why *why);
bool keeper_rearm(const char *database, struct why *why);
bool keeper_release(const char *database, struct why *why);
bool keeper_survey(const char *database, struct why *why);
bool keeper_drain(
    const char *database, struct request_drain drain, struct why *why);
bool keeper_order_task(
    const char *database, struct request_task_order task, struct why *why);
bool keeper_order_region(
    const char *database, struct request_region_order order, struct why *why);
bool keeper_replace_peer(
    const char *database, struct request_new_peer peer, struct why *why);
bool keeper_close_ports(
    const char *database, struct request_close rules, struct why *why);
bool keeper_collect_parts(struct request_parts parts, struct why *why);

/* Likewise. kind is REQUEST_STATUS or REQUEST_HISTORY. */
bool keeper_read_json(enum request_kind kind, const char *database,
    char ret_text[ANSWER_TEXT_MAX + 1], struct why *why);

/* The following calls succeed with any answer, also a refusal. */

/* kind is REQUEST_SWITCHOVER, REQUEST_SWITCHOVER_TRIAL or REQUEST_FORCE. */
bool keeper_switchover(enum request_kind kind, const char *database,
    struct request_switchover switchover, struct answer *ret_answer,
    struct why *why);
bool keeper_confirm_off(
    struct request_off off, struct answer *ret_answer, struct why *why);

/* Sets *why for every result. */
enum remote_state keeper_call_remote(struct remote_call call, struct why *why);

#endif
