/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_limits.h - decides whether the other servers could follow a standby
 * after its promotion, given the limits with which it was started.
 */
#ifndef KEEPER_FEATURES_SYMPTOMS_DECIDE_LIMITS_H
#define KEEPER_FEATURES_SYMPTOMS_DECIDE_LIMITS_H

#include "gauss/defect.h"

struct peers;
struct report;

/*
 * If the other servers could not follow this standby after its promotion, sets
 * *defect to DEFECT_LIMITS, unless *defect already has a kind that harms
 * clients.
 */
void decide_limits(
    const struct report *own, const struct peers *peers, struct defect *defect);

#endif
