/* SPDX-License-Identifier: GPL-2.0-or-later */
/* admit.h - who is let in besides what pg_hba.conf says. */
#ifndef DOUBLE_ADMIT_H
#define DOUBLE_ADMIT_H

#include "libpq/libpq-be.h"

void admit_init(void);

/* Whether it came by the port above the ordinary one. */
bool admit_by_ha_port(const Port *port);

#endif
