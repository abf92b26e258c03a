/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_take.h - may this host take the address?
 */
#ifndef VIP_DECIDE_TAKE_H
#define VIP_DECIDE_TAKE_H

#include "ocf/status.h"

struct facts;
struct why;

enum take_verdict {
	TAKE_ALREADY_HELD, /* correctly */
	TAKE_HELD_WRONGLY, /* on this host, but not as configured */
	TAKE_NO_SUCH_NIC,
	TAKE_NO_NETWORK,
	TAKE_NO_PREFIX,
	TAKE_LABEL_TOO_LONG,
	TAKE_LINK_DOWN,
	TAKE_NO_CARRIER,
	TAKE_PROBE_FIRST, /* probe the network, then decide again */
	TAKE_CONFLICT,
	TAKE_NOW,
};

/* Pure. */
enum take_verdict decide_take(const struct facts *facts);

/* Converts a verdict of decide_take() into an exit code of the start action. */
enum ocf_status decide_take_status(enum take_verdict verdict);

/* Explains the verdict in a sentence. */
void decide_take_tell(
    enum take_verdict verdict, const struct facts *facts, struct why *ret_why);

#endif
