/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * narrow_text.h - names the nodes that lose long packets, and the size. Pure.
 */
#ifndef LINK_NARROW_TEXT_H
#define LINK_NARROW_TEXT_H

#include "cpg/link/hearing.h"
#include "lib/why.h"

/* Describes the narrow paths between these nodes. The text is empty if there
 * are none. Returns the nodes that it names. */
uint32_t narrow_text(const struct hearing *hearing, const struct config *config,
    uint32_t nodes, struct why *ret_why);

#endif
