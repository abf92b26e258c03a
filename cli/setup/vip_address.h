/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vip_address.h - validates a virtual address such as "10.0.0.100/24".  Pure.
 */
#ifndef CLI_SETUP_VIP_ADDRESS_H
#define CLI_SETUP_VIP_ADDRESS_H

#include <stdbool.h>
#include <string.h>

#include "cli/check/findings.h"

/* The address without its prefix length, as a FORMATTED(). */
#define VIP_ADDRESS(text) FORMATTED("%.*s", (int)strcspn(text, "/"), text)

/* Returns "" if the address is valid.  Otherwise returns the end of a sentence
 * about it, such as "is the network itself".  The prefix length is optional. */
const char *vip_address_error(const char *text);

/* Returns true if the address has a prefix length that includes other hosts. */
bool vip_address_spans(const char *text);

/*
 * Returns true if the address "other" is the broadcast address of the network
 * of the address "text". If "other" is outside of that network, or if "text"
 * has no prefix length, /24 is assumed.
 */
bool vip_address_broadcasts(const char *text, const char *other);

#endif
