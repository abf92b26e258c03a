/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * link_text.h - describes broken links for the administrator. Pure.
 */
#ifndef LINKS_LINK_TEXT_H
#define LINKS_LINK_TEXT_H

#include "lib/why.h"
#include "links/heartbeats.h"

/* Describes the paths between these nodes that lose long packets. The text is
 * empty if there are none. Returns the nodes that it names. */
uint32_t link_text_narrow(const struct heartbeats *heartbeats,
    const struct config *config, uint32_t nodes, struct why *ret_why);

/*
 * Describes the broken links between living nodes, the paths that lose long
 * packets, and the nodes that are kept out of corosync's ring. The text is
 * empty if there are none.
 */
void link_text(const struct heartbeats *heartbeats, const struct config *config,
    uint32_t outside, struct moment now, struct why *ret_why);

/* Returns the name of the node, or "others" if the configuration lacks it. */
const char *link_text_name(const struct config *config, uint32_t id);

#endif
