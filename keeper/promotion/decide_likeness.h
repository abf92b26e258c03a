/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_likeness.h - what would clients miss if this standby replaced the
 * primary?
 */
#ifndef KEEPER_PROMOTION_DECIDE_LIKENESS_H
#define KEEPER_PROMOTION_DECIDE_LIKENESS_H

#include <stdbool.h>

struct likeness;
struct why;

/*
 * Returns true if there is no difference. Otherwise ret_why lists the
 * differences: "other rules in pg_hba.conf; ...". Unknown values are not
 * compared.
 */
bool decide_likeness(const struct likeness *next,
    const struct likeness *primary, struct why *ret_why);

#endif
