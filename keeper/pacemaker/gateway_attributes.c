/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/gateway_attributes.h"

#include <stdio.h>
#include <string.h>

/* A changed value is sent after this delay. The loss of a node changes it, too,
 * and then the scores are more urgent. */
#define SETTLE_MS 1000
#define RETRY_MS  5000
/* Unchanged values are sent again, in case Pacemaker has lost them. */
#define AGAIN_MS 30000

struct values {
	uint32_t nanswering;
	uint8_t relay;
};

static struct {
	struct values seen, published, sent;
	bool is_published;
	struct moment changed, sent_at, failed;
} attributes;

static const char *
relay_text(uint8_t relay)
{
	static const char *const texts[] = {
		[QDEVICE_RELAY_OFF] = "off",
		[QDEVICE_RELAY_NOT_TRIED] = "not tried",
		[QDEVICE_RELAY_WORKS] = "works",
		[QDEVICE_RELAY_ONE_WAY] = "works one way",
		[QDEVICE_RELAY_NONE] = "does not relay",
	};

	return relay < sizeof(texts) / sizeof(texts[0]) ? texts[relay] : NULL;
}

static bool
is_same(const struct values *a, const struct values *b)
{
	return a->nanswering == b->nanswering && a->relay == b->relay;
}

static void
add_attribute(struct pacemaker_worker_message *message, const char *name,
    const char *value)
{
	struct pacemaker_worker_attribute *attribute =
	    &message->attributes[message->nattributes++];

	snprintf(attribute->name, sizeof(attribute->name), "%s", name);
	snprintf(attribute->value, sizeof(attribute->value), "%s", value);
}

static bool
is_gateway_due(struct moment now)
{
	if (moment_between_ms(attributes.changed, now) < SETTLE_MS ||
	    moment_between_ms(attributes.failed, now) < RETRY_MS)
		return false;
	return !attributes.is_published ||
	       !is_same(&attributes.seen, &attributes.published) ||
	       moment_between_ms(attributes.sent_at, now) >= AGAIN_MS;
}

bool
gateway_attributes_next(const struct qdevice_vote *vote, struct moment now,
    struct pacemaker_worker_message *ret_message)
{
	const struct values values = { vote->nanswering, vote->relay };
	const char *relay = relay_text(values.relay);
	char number[16];

	/* Older quorum devices do not report the relay: they set both
	 * attributes themselves. */
	if (relay == NULL)
		return false;
	if (!is_same(&values, &attributes.seen))
		attributes.changed = now;
	attributes.seen = values;
	if (!is_gateway_due(now))
		return false;
	memset(ret_message, 0, sizeof(*ret_message));
	snprintf(number, sizeof(number), "%u", (unsigned)values.nanswering);
	add_attribute(ret_message, "gaussha-gateway", number);
	add_attribute(ret_message, "gaussha-relay", relay);
	attributes.sent = values;
	attributes.sent_at = now;
	return true;
}

void
gateway_attributes_on_answer(
    const struct pacemaker_worker_answer *answer, struct moment now)
{
	attributes.is_published = answer->ok;
	attributes.published = attributes.sent;
	if (!answer->ok)
		attributes.failed = now;
}
