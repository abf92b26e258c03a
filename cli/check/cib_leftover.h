/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cib_leftover.h - reads the constraints that "pcs resource move", "pcs
 * resource ban" and crm_resource create, with and without a lifetime.
 */
#ifndef CLI_CHECK_CIB_LEFTOVER_H
#define CLI_CHECK_CIB_LEFTOVER_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/cib.h"
#include "cli/xml.h"

/* Returns false if this rsc_location was written by an administrator. */
bool cib_leftover_read(
    const xmlNode *location, struct cib_leftover *ret_leftover);

/* Removes expired constraints from *cib.  Pacemaker keeps them in its
 * configuration, without effect. now: seconds since 1970. */
void cib_leftover_drop_expired(struct cib *cib, int64_t now);

#endif
