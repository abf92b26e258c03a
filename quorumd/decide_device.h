/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_device.h - the quorum device's decisions other than its vote: when it
 * may exit and register, when a node may be confirmed as off, and which
 * messages it accepts. Pure.
 */
#ifndef QUORUMD_DECIDE_DEVICE_H
#define QUORUMD_DECIDE_DEVICE_H

#include <stdbool.h>
#include <stdint.h>

#include "protocol/qdevice.h"
#include "quorumd/decide_vote.h"
#include "quorumd/facts.h"

/*
 * May the device exit after SIGTERM?
 *
 * systemd stops the device right after corosync. The device then "yields": it
 * announces that this node gives up the vote. The other half of the nodes
 * accepts that only once it has its new ring. If the device has exited by then,
 * that half gets no vote while this host answers pings, and its primary stops.
 */

/*
 * After SIGTERM, the device waits this long to notice that corosync has ended.
 */
#define EXIT_NOTICE_MS 500
/*
 * The device exits at most this long after SIGTERM. That is less than the
 * TimeoutStopSec of its systemd unit.
 */
#define EXIT_LATEST_MS 8000

/*
 * Returns true if the quorum device may exit; false while another node may
 * still need its announcement that this node gives up the vote. signalled is
 * the time of SIGTERM.
 */
bool decide_exit(
    const struct facts *facts, struct moment signalled, struct moment now);

/*
 * May the device be registered with corosync now?
 *
 * Corosync up to at least 3.1.9 aborts on all nodes if a node registers its
 * device while the ring is being formed, because the others receive the message
 * about the device before they know the node (votequorum.c, "sender_node !=
 * NULL"). So a node that has just started waits until it is in one ring with
 * all nodes that it reaches.
 */

/* A ring of this age is stable: links to running nodes come up within a
 * second. */
#define REGISTER_SETTLED_MS 1500
/*
 * After this time the device is registered, even if a node that corosync
 * reaches has not joined the ring.
 */
#define REGISTER_WAIT_MS 10000

/*
 * The input of decide_register(). In a set, bit i is the i-th configured node.
 */
struct register_facts {
	/* An earlier process has already registered the device. */
	bool is_registered;
	uint32_t linked;  /* nodes that corosync reaches */
	uint32_t members; /* of corosync's ring */
	/*
	 * Time since the ring was formed, or since this process first checked
	 * it.
	 */
	int64_t settled_ms;
	int64_t waited_ms;
};

bool decide_register(const struct register_facts *facts);

/*
 * May an administrator confirm that a missing node is off?
 *
 * That is allowed only if it would get this partition the vote, and nothing
 * contradicts it. It is refused if the node shows a sign of life or was not in
 * the keepers' last agreed membership (view), if the vote is withheld for a
 * reason that the confirmation does not remove, or if the local keeper started
 * after the last view.
 */

/*
 * Decides whether an administrator may confirm that the node at this index is
 * off. `verdict` is the result of decide_vote() for the same facts.
 */
enum qdevice_off decide_off(const struct vote_facts *facts,
    const struct vote_verdict *verdict, unsigned index);

/*
 * Returns true if the message comes from the node whose id it has. A replaced
 * server or a clone has the key too. If such a server announced that it gives
 * up the vote, this half of the nodes could act while the real node does too.
 * Its messages would also make a dead node look alive, and prevent a failover.
 */
bool decide_peer_counts(const struct facts *facts,
    const struct peer_message *message, const struct ip *from);

#endif
