/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pcsd_status.h - finds out by pcsd what the other nodes are like.  pcsd
 * answers only after "pcs host auth".
 */
#ifndef CLI_SETUP_PCSD_STATUS_H
#define CLI_SETUP_PCSD_STATUS_H

#include <stdint.h>

#include "cli/setup/create_facts.h"

/* Sets is_authorised and pcsd. */
void pcsd_status_look(struct create_facts *facts);

/* output: that of "pcs --debug pcsd status", which has the headers of the
 * replies; now: the local time in seconds since 1970.  Pure. */
void pcsd_status_parse(
    const char *output, int64_t now, struct create_facts *facts);

#endif
