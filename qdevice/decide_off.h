/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_off.h - decides whether an administrator may confirm that a missing
 * node is off. That is allowed only if it can help and nothing contradicts it.
 * Pure.
 */
#ifndef QDEVICE_DECIDE_OFF_H
#define QDEVICE_DECIDE_OFF_H

#include "keeper/api/qdevice.h"
#include "qdevice/decide_vote.h"

/* verdict is the result of decide_vote() for the same facts. */
enum qdevice_off decide_off(const struct vote_facts *facts,
    const struct vote_verdict *verdict, unsigned index);

#endif
