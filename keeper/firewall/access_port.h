/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_port.h - decides how far a database's ports may be closed. Pure.
 */
#ifndef KEEPER_FIREWALL_ACCESS_PORT_H
#define KEEPER_FIREWALL_ACCESS_PORT_H

#include <stdbool.h>

struct access_facts;

/* Updates the claim of the database at this place. A claim never falls, so that
 * no user can remove rules. is_shared: another user listens at one of its two
 * ports. */
void access_port_judge(
    struct access_facts *facts, unsigned index, bool is_shared);

#endif
