/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * conflict.h - checks by ARP or neighbour discovery whether another machine has
 * the address.
 */
#ifndef VIP_CONFLICT_H
#define VIP_CONFLICT_H

#include <stdbool.h>

#include "lib/moment.h"

struct facts;
struct link;
struct vip_params;
struct why;

/*
 * Probes on the interface as configured, until the first answer, and sets the
 * probe's fields in *facts. Returns false with the reason if probes cannot be
 * sent or the deadline is too early. The result is unknown then.
 */
bool conflict_ask(struct facts *facts, const struct link *link,
    const struct vip_params *params, struct moment deadline, struct why *why);

#endif
