/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * degradation.h - removes the record of a degraded monitor when the resource is
 * healthy again.
 *
 * Pacemaker lists a degraded result among the failed actions but does not count
 * it as a failure. failure-timeout removes only counted failures, so the record
 * would stay until the next start. This code adds a failure that has already
 * expired: Pacemaker then removes both, without any other effect. `crm_resource
 * --cleanup` is not used, because it would restart the virtual address of a
 * running primary.
 */
#ifndef OCF_DEGRADATION_H
#define OCF_DEGRADATION_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

/* Data that one monitor stores for the next, in seconds since 1970. */
struct degradation {
	int64_t begun_s; /* first degraded result; 0 if there is none */
	int64_t due_s;   /* when its record can be removed; 0 if unknown */
};

enum degradation_step {
	DEGRADATION_WAIT,
	DEGRADATION_REMEMBER, /* store the changed struct */
	/* healthy again: find out when the record expires */
	DEGRADATION_LOOK_UP,
	DEGRADATION_CLEAR,
};

/* Decides what to do after a monitor, and updates *degradation for the next
 * one. Pure. */
enum degradation_step degradation_decide(
    struct degradation *degradation, bool is_degraded, int64_t now_s);

/* Call this after each recurring monitor of the resource. */
void degradation_review(
    const char *resource, bool is_degraded, struct moment deadline);

#endif
