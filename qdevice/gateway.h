/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gateway.h - decides from regular pings whether a gateway answers. This must
 * be known before it is needed, because corosync blocks the whole cluster until
 * the quorum device has voted.
 *
 * Pure: a ping is just a number here. The caller sends it and reports the
 * reply.
 */
#ifndef QDEVICE_GATEWAY_H
#define QDEVICE_GATEWAY_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

/* Must be zeroed before the first use. A gateway counts as dead until it has
 * answered tries_up times in a row. */
struct gateway {
	bool answers;
	unsigned run;  /* results in a row that contradict answers */
	uint16_t ping; /* number of the last ping */
	bool is_open;  /* the last ping has no reply yet */
	bool is_asked; /* a ping was sent */
	struct moment asked;
	/* When the first and the last ping of the present series without a loss
	 * were sent; 0: the last one was lost. */
	struct moment first, last;
};

struct gateway_rules {
	int64_t interval_ms;
	unsigned tries_up, tries_down;
};

/* Returns the milliseconds until the next ping; 0: now. While a dead gateway
 * begins to answer, pings follow each other faster. */
int64_t gateway_due(const struct gateway *gateway,
    const struct gateway_rules *rules, struct moment now);

/* Returns the number of the ping to send now. The previous one counts as lost
 * if it has no reply yet. */
uint16_t gateway_ask(struct gateway *gateway, const struct gateway_rules *rules,
    struct moment now);

/* Records a reply. Only a reply to the last ping counts. */
void gateway_hear(
    struct gateway *gateway, const struct gateway_rules *rules, uint16_t ping);

/* Discards the state, after a pause of this process. */
void gateway_forget(struct gateway *gateway);

/* Returns how many of n gateways must answer: wanted, but always more than
 * half. Otherwise two nodes could each reach enough gateways without sharing
 * one. */
unsigned gateway_needed(unsigned n, unsigned wanted);

#endif
