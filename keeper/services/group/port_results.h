/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * port_results.h - the results of the probes of port_watch.h, as reports carry
 * them.
 *
 * A report has two bits for each member of the group, by ascending node. That
 * is unambiguous, because only reports of the present group are current.
 */
#ifndef KEEPER_SERVICES_GROUP_PORT_RESULTS_H
#define KEEPER_SERVICES_GROUP_PORT_RESULTS_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/services/group/peers.h"
#include "keeper/services/group/report.h"
#include "lib/moment.h"

/*
 * Returns the bits of service_state.ports that say that a probe of `node` has
 * found `state`.
 */
uint32_t port_results_bits(
    const struct peers *peers, uint32_t node, enum port_state state);

/*
 * Returns the result of the probe that the sender of the report `from` has made
 * of a port of the node `to`.
 */
enum port_state port_results_get(const struct peers *peers,
    const struct report *from, uint32_t to, enum port_kind kind);

bool port_results_is_failure(enum port_state state);

/*
 * Returns true if no node reaches the port, and at least one probe has failed.
 */
bool port_results_is_unreachable(const struct peers *peers, uint32_t node,
    enum port_kind kind, struct moment now);

/*
 * Like port_results_is_unreachable(), but true only if the same kind of port is
 * reachable on another node.
 */
bool port_results_is_worse(const struct peers *peers, uint32_t node,
    enum port_kind kind, struct moment now);

#endif
