/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * strangers.h - recognises and names servers that have the cluster's key, but
 * are not the node whose id they use. Pure.
 */
#ifndef LINKS_STRANGERS_H
#define LINKS_STRANGERS_H

#include "cpg/roster.h"
#include "lib/moment.h"
#include "links/config.h"

struct why;

struct sender_facts {
	/*
	 * The sender's node id, and the random numbers that identify its
	 * cluster and its stored records (roster.h); these are 0 if unknown.
	 */
	uint32_t node, cluster, installation;
	bool is_listed; /* corosync.conf has the sender's id */
	/*
	 * The message came from an address that corosync.conf has for that id.
	 */
	bool is_at_address;
	bool has_same_list;
	/*
	 * Another server, the real node, sends messages with that id at the
	 * same time.
	 */
	bool has_rival;
};

enum sender_kind {
	SENDER_NODE,     /* the sender is the node whose id it uses */
	SENDER_UNLISTED, /* not in this node's list, which may be outdated */
	/*
	 * This node's stored list of servers (roster.h) says that the sender
	 * was removed or replaced.
	 */
	SENDER_REMOVED,
	/* The sender is a clone: it uses a node's id from another address. */
	SENDER_COPY,
	/*
	 * The sender has a node's id and address, but its stored records are
	 * from another cluster, or from before that node was removed or
	 * replaced. Its keeper will stop using those records when it joins the
	 * group.
	 */
	SENDER_NEWCOMER,
	SENDER_FOREIGN, /* a node of another cluster that has the same key */
};

/*
 * Classifies the sender of a message. A heartbeat counts only if it comes from
 * an address of its node, and not from another cluster or from a server that
 * `roster` lists as removed or replaced. Otherwise a removed server would pass
 * for the node that has got its id.
 *
 * An unknown server at a node's address is accepted, and an unknown address
 * alone stops no node, so that no primary is stopped because a roster was lost
 * or a link was added. For SENDER_REMOVED, *ret_when_s gets the time of the
 * removal.
 */
enum sender_kind decide_sender(const struct roster *roster,
    const struct sender_facts *facts, int64_t *ret_when_s);

#define STRANGERS_MAX 8

/*
 * The servers that have the cluster's key, but are not the node whose id they
 * use. Must be zeroed before the first use.
 */
struct strangers {
	struct stranger {
		struct ip address;
		uint32_t node;
		/*
		 * SENDER_NODE here means that two servers send with the same
		 * node id.
		 */
		enum sender_kind kind;
		struct moment since, last;
	} all[STRANGERS_MAX];
};

/*
 * Records a message from a server that has the cluster's key but is not the
 * node whose id it uses. Returns true if that server was not known yet.
 */
bool strangers_note(struct strangers *strangers, const struct ip *address,
    uint32_t node, enum sender_kind kind, struct moment now);

/*
 * Returns true if a server at this address, which is not the node whose id it
 * uses, still sends messages, and had done so for some seconds when the real
 * node's heartbeat arrived.
 */
bool strangers_overlap(const struct strangers *strangers,
    const struct ip *address, struct moment heartbeat, struct moment now);

/* Names the strangers that have been heard for some seconds; "" if none. */
void strangers_text(const struct strangers *strangers,
    const struct config *config, struct moment now, struct why *ret_why);

#endif
