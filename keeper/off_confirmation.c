/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/off_confirmation.h"

#include <string.h>

static struct {
	struct qdevice_occasion occasion;
	unsigned n;
	uint32_t nodes[QDEVICE_NODES_MAX];
} confirmed;

static const char *
refusal_text(enum qdevice_off off)
{
	switch (off) {
	case QDEVICE_OFF_UNKNOWN:
		return "the quorum device knows no such node";
	case QDEVICE_OFF_MAY_BE_SAID:
		return "";
	case QDEVICE_OFF_IS_HERE:
		return "it is with this node";
	case QDEVICE_OFF_NOT_NEEDED:
		return "this node has the quorum device's vote without that";
	case QDEVICE_OFF_NO_HELP:
		return "this node would get no vote by that alone: the last "
		       "line of gaussha-quorumd in the log says what is "
		       "missing";
	case QDEVICE_OFF_LIVES:
		return "it is still alive";
	case QDEVICE_OFF_NOT_IN_VIEW:
		return "it had left before, so nothing waits for it";
	case QDEVICE_OFF_NOT_SEEN:
		return "this node's keeper was started since, and cannot know "
		       "what the other node did";
	}
	return "";
}

static enum qdevice_off
find_off(const struct qdevice_vote *vote, uint32_t node)
{
	for (unsigned i = 0; i < vote->nnodes && i < QDEVICE_NODES_MAX; i++)
		if (vote->nodes[i].node == node)
			return (enum qdevice_off)vote->nodes[i].off;
	return QDEVICE_OFF_UNKNOWN;
}

static void
refuse(struct answer *answer, const char *sentence)
{
	answer->kind = ANSWER_REFUSED;
	why_set(&answer->why, "%s", sentence);
}

static bool
is_confirmed_off(uint32_t node)
{
	for (unsigned i = 0; i < confirmed.n; i++)
		if (confirmed.nodes[i] == node)
			return true;
	return false;
}

static bool
confirm_off(const struct qdevice_occasion *occasion, uint32_t node)
{
	if (!qdevice_same_occasion(&confirmed.occasion, occasion))
		confirmed.n = 0;
	confirmed.occasion = *occasion;
	if (is_confirmed_off(node) || confirmed.n == QDEVICE_NODES_MAX)
		return false;
	confirmed.nodes[confirmed.n++] = node;
	return true;
}

/*
 * Tells the administrator how long ago the node was last heard, and how long
 * ago it can have begun to act alone.
 */
static bool
fill_times(const struct qdevice_state *qdevice_state, uint32_t node,
    struct moment now, struct answer *answer)
{
	for (unsigned i = 0; i < qdevice_state->nnodes; i++) {
		const struct qdevice_state_node *one = &qdevice_state->nodes[i];

		if (one->node != node || !one->was_heard)
			continue;
		answer->heard_ms = moment_between_ms(one->heard, now);
		answer->alone_ms = answer->heard_ms - qdevice_state->alone_ms;
		return true;
	}
	return false;
}

bool
off_confirmation_ask(const struct request *request, uint32_t node,
    const struct qdevice_state *qdevice_state, struct moment now,
    struct answer *ret_answer)
{
	const struct qdevice_vote *vote = &qdevice_state->vote;
	enum qdevice_off off = find_off(vote, node);

	if (!qdevice_state_is_told(qdevice_state, now)) {
		refuse(ret_answer, "this node's quorum device does not answer");

		return false;
	}
	if (off != QDEVICE_OFF_MAY_BE_SAID) {
		refuse(ret_answer, refusal_text(off));
		return false;
	}
	if (!fill_times(qdevice_state, node, now, ret_answer)) {
		refuse(ret_answer, "this node's keeper was started since, and "
				   "cannot know when it was last heard");
		return false;
	}
	ret_answer->occasion = vote->occasion;
	if (!request->flag)
		return false;
	if (!qdevice_same_occasion(&request->occasion, &vote->occasion)) {
		refuse(ret_answer,
		    "the situation has changed since you were asked");
		return false;
	}
	return confirm_off(&vote->occasion, node);
}

void
off_confirmation_tell(
    const struct qdevice_state *qdevice_state, struct qdevice *ret_status)
{
	if (confirmed.n == 0 || !qdevice_same_occasion(&confirmed.occasion,
				    &qdevice_state->vote.occasion))
		return;
	ret_status->occasion = confirmed.occasion;
	ret_status->noff = confirmed.n;
	memcpy(ret_status->off, confirmed.nodes,
	    confirmed.n * sizeof(confirmed.nodes[0]));
}
