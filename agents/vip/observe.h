/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * observe.h - reads where the address is on this host, and where it could be.
 */
#ifndef VIP_OBSERVE_H
#define VIP_OBSERVE_H

#include <stdbool.h>

#include "lib/moment.h"

struct facts;
struct target;
struct why;

/* Sets all fields of *ret_facts except for the probe. Does not change anything.
 * Returns false with the reason if the kernel does not answer in time. */
bool observe_host(const struct target *target, struct moment deadline,
    struct facts *ret_facts, struct why *why);

#endif
