/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/path_probes.h"

#include <sys/param.h>
#include <sys/socket.h>

#include "lib/array.h"
#include "links/link_watch.h"
#include "protocol/messages.h"

/* Each round of probes splits the range of sizes into this many parts. */
#define PARTS 4
/*
 * An echo is ignored if its probe was sent more than this many rounds ago,
 * because it may be a replay.
 */
#define LATE_ROUNDS 4

/*
 * Returns the packet size that the path must pass. TCP sends no more than the
 * smaller MTU of the two ends. The result is also no larger than the longest
 * probe that ever passed, because the cluster has worked without longer
 * packets, for example behind a router that clamps TCP's segment size.
 */
static unsigned
required_size(const struct path_mtu *path)
{
	unsigned size = MIN(path->mtu, path->proven);

	if (path->peer_mtu != 0)
		size = MIN(size, path->peer_mtu);
	return MAX(size, PATH_MTU_SHORT);
}

/*
 * Returns the probe size that lies part/PARTS of the way from path->low to
 * path->high. When the search has ended, part 1 gives path->low and the others
 * path->high, so that a change of the path's limit is detected.
 */
static unsigned
search_size(const struct path_mtu *path, unsigned part)
{
	return path->low +
	       ((path->high - path->low) * part + PARTS / 2) / PARTS;
}

static void
restart_search(struct path_mtu *path)
{
	path->low = PATH_MTU_SHORT;
	path->high = path->mtu;
}

static void
continue_search(struct path_mtu *path)
{
	unsigned high = path->high;

	for (unsigned part = PARTS - 1; part > 0; part--)
		if (search_size(path, part) > path->longest)
			high = search_size(path, part);
	if (high <= path->low) {
		restart_search(path);
		return;
	}
	path->low = MAX(path->low, path->longest);
	path->high = high > path->low ? high : path->mtu;
	if (path->high == path->low + 1 && path->failures >= PATH_MTU_ROUNDS &&
	    path->limit != path->low) {
		path->limit = path->low;
		path->limit_ticks = 0;
	}
}

enum path_result
path_mtu_tick(struct path_mtu *path)
{
	path->limit_ticks++;
	if (!path->is_open)
		return PATH_NO_RESULT;
	if (path->longest >= path->mtu) {
		path->failures = 0;
		path->limit = 0;
		restart_search(path);
	} else if (path->is_answered) {
		path->failures++;
		continue_search(path);
	} else {
		return PATH_NO_RESULT;
	}
	path->is_open = false;
	return path->longest >= required_size(path) ? PATH_WORKS : PATH_SHRUNK;
}

unsigned
path_mtu_plan(
    struct path_mtu *path, unsigned mtu, unsigned ret_sizes[PATH_MTU_PROBES])
{
	bool is_healthy = !path->is_open && path->failures == 0;
	unsigned n = 0;

	if (mtu <= PATH_MTU_SHORT)
		return 0;
	if (path->mtu != MIN(mtu, PATH_MTU_MAX)) {
		path->mtu = MIN(mtu, PATH_MTU_MAX);
		restart_search(path);
	}
	if (!path->is_open) {
		path->round++;
		path->is_open = true;
		path->is_answered = false;
		path->longest = 0;
	}
	ret_sizes[n++] = path->mtu;
	if (is_healthy)
		return n;
	ret_sizes[n++] = required_size(path);
	for (unsigned part = PARTS - 1; part > 0; part--)
		ret_sizes[n++] = search_size(path, part);
	ret_sizes[n++] = PATH_MTU_SHORT;
	return n;
}

void
path_mtu_record(struct path_mtu *path, const struct probe_message *message)
{
	if (!message->is_echo) {
		path->received = MAX(path->received, message->size);
		return;
	}
	if (path->round - message->round > LATE_ROUNDS)
		return;
	path->peer_mtu = message->mtu;
	/*
	 * Both ends remember the longest size that has passed, because either
	 * may be fenced and reboot.
	 */
	path->proven = MAX(path->proven, message->longest);
	path->longest = MAX(path->longest, message->size);
	path->is_answered |=
	    message->round == path->round && message->size == PATH_MTU_SHORT;
}

/*
 * A node that was kept out of the ring for losing long packets may return after
 * long probes have reached it this many times in a row.
 */
#define GOOD_RESULTS 3
/*
 * A path that echoes no probe for this many ticks is down, and no longer counts
 * as losing only long packets.
 */
#define SILENT_TICKS 25
/*
 * This many ticks after a path's MTU has changed, knet has found the new MTU by
 * itself.
 */
#define ADAPT_TICKS 3000
/*
 * After a stall of corosync was blamed on the paths to a node, that node is
 * kept out of the ring for this many ticks, so that knet's link times out.
 */
#define STALL_TICKS 100

/*
 * Blames a stall of corosync on the paths whose packet size limit has changed
 * recently. Their limit_ticks restart, so that they can be blamed again: knet
 * before 1.25 keeps its old MTU when a link returns, and stalls again.
 */
static void
blame_stall(struct narrow *narrow)
{
	EACH_OF (path, narrow->paths, CONFIG_ADDRESSES_MAX) {
		if (path->limit == 0 || path->limit_ticks >= ADAPT_TICKS)
			continue;
		path->limit_ticks = 0;
		narrow->stall_ticks = 1;
	}
}

/*
 * Must be called instead of narrow_tick() while the other node is absent.
 * Clears the counts of results and has_shrunk, but keeps the measured size
 * limits, which explain why that node was fenced.
 */
static void
narrow_pause(struct narrow *narrow)
{
	narrow->good = 0;
	narrow->bad = 0;
	narrow->has_shrunk = false;
}

/* Must be called every LINK_WATCH_MS while the other node is alive. is_stalled:
 * corosync on some node retransmits without success. */
static void
narrow_tick(struct narrow *narrow, bool is_stalled)
{
	bool works = false, fails = false, answers = false;

	for (unsigned i = 0; i < CONFIG_ADDRESSES_MAX; i++) {
		enum path_result result = path_mtu_tick(&narrow->paths[i]);

		works |= result == PATH_WORKS;
		fails |= result == PATH_SHRUNK;
		if (result != PATH_NO_RESULT)
			narrow->silent[i] = 0;
		else if (narrow->silent[i] < SILENT_TICKS)
			narrow->silent[i]++;
		else
			narrow->paths[i].limit = 0;
		answers |= narrow->silent[i] < SILENT_TICKS;
	}
	if (works) {
		narrow->bad = 0;
		narrow->has_shrunk &= ++narrow->good < GOOD_RESULTS;
	} else if (fails && ++narrow->bad >= PATH_MTU_ROUNDS) {
		narrow->has_shrunk = true;
	} else if (!answers) {
		narrow_pause(narrow);
	}
	if (narrow->has_shrunk && narrow->bad > 0)
		narrow->good = 0;
	if (narrow->stall_ticks > 0)
		narrow->stall_ticks = (narrow->stall_ticks + 1) % STALL_TICKS;
	else if (is_stalled && !narrow->has_shrunk)
		blame_stall(narrow);
}

/* Returns true if this path should be probed without the usual pause. */
static bool
narrow_is_urgent(const struct narrow *narrow, unsigned link)
{
	const struct path_mtu *path = &narrow->paths[link];
	bool is_searching =
	    path->failures > 0 &&
	    (path->limit != path->low || path->high != path->low + 1);

	return narrow->silent[link] < SILENT_TICKS &&
	       (path->is_open || is_searching);
}

/*
 * Returns true if the other node cannot share a ring with this one. After a
 * stall of corosync, the result becomes true only some ticks later, so that all
 * nodes learn of the stall first.
 */
static bool
is_blocked(const struct narrow *narrow)
{
	return narrow->has_shrunk || narrow->stall_ticks >= PATH_MTU_ROUNDS;
}

/* Adds the findings about the node at this index to this node's status. */
static void
narrow_report(
    const struct narrow *narrow, unsigned index, struct heartbeat_sizes *sizes)
{
	if (is_blocked(narrow))
		sizes->blocked |= UINT32_C(1) << index;
	else if (narrow->bad > 0 || narrow->stall_ticks > 0)
		sizes->suspected |= UINT32_C(1) << index;
	for (unsigned i = 0; i < CONFIG_ADDRESSES_MAX; i++) {
		const struct path_mtu *path = &narrow->paths[i];

		/*
		 * A limit that only reflects the other node's smaller MTU is
		 * not reported, unless it has stalled corosync.
		 */
		if (path->limit == 0 ||
		    (path->limit >= path->peer_mtu && narrow->stall_ticks == 0))
			continue;
		sizes->narrow |= UINT32_C(1) << index;
		sizes->links |= 1U << i;
		if (sizes->limit == 0 || path->limit < sizes->limit)
			sizes->limit = path->limit;
	}
}

/* Ticks between two probes of a healthy path. */
#define PAUSE_TICKS 5
/*
 * Corosync counts as stalled if its count of retransmitted messages has grown
 * at this many queries in a row.
 */
#define STALL_QUERIES 10

/* Returns the length of the IP and UDP headers. */
static unsigned
header_bytes(const struct ip *address)
{
	return address->family == AF_INET ? 20 + 8 : 40 + 8;
}

/* Sends a probe or an echo. The caller sets is_echo, link, round and size. */
static void
send_message(const struct link_watch *watch, unsigned index,
    struct probe_message message)
{
	static uint8_t bytes[PATH_MTU_MAX];
	const struct config *config = &watch->corosync.config;
	const struct ip *to = &config->nodes[index].addresses[message.link];
	const struct path_mtu *path =
	    &watch->probes.nodes[index].paths[message.link];

	message.sender = config->self;
	message.epoch = watch->heartbeats.nodes[index].heartbeat.epoch;
	message.mtu = path->mtu;
	message.longest = path->received;
	if (MESSAGE_SIGN(
		bytes, PROBE_MESSAGE_BYTES, watch->key, PACKET_PROBE, &message))
		peer_socket_send(&watch->socket, message.link, to, bytes,
		    message.is_echo ? PROBE_MESSAGE_BYTES
				    : message.size - header_bytes(to));
}

static void
probe_node(struct link_watch *watch, unsigned index, bool is_due)
{
	const struct config_node *node = &watch->corosync.config.nodes[index];
	struct narrow *narrow = &watch->probes.nodes[index];

	for (unsigned link = 0; link < node->naddresses; link++) {
		struct path_mtu *path = &narrow->paths[link];
		unsigned sizes[PATH_MTU_PROBES], n;

		watch->probes.has_limit |= path->limit != 0;
		if (!is_due && !narrow_is_urgent(narrow, link))
			continue;
		n = path_mtu_plan(path,
		    peer_socket_mtu(
			&watch->socket, link, &node->addresses[link]),
		    sizes);
		for (unsigned i = 0; i < n; i++)
			send_message(watch, index,
			    (struct probe_message){ .link = link,
				.round = path->round,
				.size = sizes[i] });
	}
}

void
probes_tick(struct link_watch *watch, struct moment now)
{
	struct probes *probes = &watch->probes;
	struct heartbeats *heartbeats = &watch->heartbeats;
	uint32_t alive = heartbeats_alive(heartbeats, now);
	struct heartbeat_sizes own = { .is_reported = true,
		.is_stalled = probes->nrising >= STALL_QUERIES };
	bool is_due = probes->ticks++ % PAUSE_TICKS == 0, is_stalled = false;

	NODE_SET_EACH (i, alive) {
		const struct heartbeat_sizes *sizes =
		    &heartbeats->nodes[i].heartbeat.sizes;

		/*
		 * If any node suspects that a path loses long packets, probe at
		 * once. All paths must be measured before a node is excluded,
		 * because the first result may blame the wrong end.
		 */
		is_due |= (sizes->suspected & alive) != 0;
		is_stalled |= sizes->is_stalled;
	}
	probes->unclear = 0;
	probes->has_limit = false;
	for (unsigned i = 0; i < heartbeats->nnodes; i++) {
		struct narrow *narrow = &probes->nodes[i];

		if (i == heartbeats->self ||
		    heartbeats->nodes[i].heartbeat.epoch == 0)
			continue;
		if ((alive & NODE_BIT(i)) != 0) {
			narrow_tick(narrow, is_stalled);
			probe_node(watch, i, is_due);
		} else {
			narrow_pause(narrow);
		}
		narrow_report(narrow, i, &own);
		if (narrow->good == 0 || is_blocked(narrow))
			probes->unclear |= NODE_BIT(i);
	}
	heartbeats->nodes[heartbeats->self].heartbeat.sizes = own;
}

bool
probes_handle(struct link_watch *watch, const struct ip *from,
    const void *bytes, size_t nbytes)
{
	const struct config *config = &watch->corosync.config;
	const struct heartbeats *heartbeats = &watch->heartbeats;
	struct probe_message message;
	unsigned index;

	/* Padding follows the signed bytes. */
	if (nbytes < PROBE_MESSAGE_BYTES ||
	    !MESSAGE_VERIFY(
		bytes, PROBE_MESSAGE_BYTES, watch->key, PACKET_PROBE, &message))
		return false;
	index = config_index(config, message.sender);
	if (index >= heartbeats->nnodes ||
	    !config_has_address(config, message.sender, from) ||
	    message.link >= config->nodes[index].naddresses ||
	    message.epoch !=
		heartbeats->nodes[heartbeats->self].heartbeat.epoch)
		return true;
	if (!message.is_echo &&
	    message.size !=
		nbytes +
		    header_bytes(&config->nodes[index].addresses[message.link]))
		return true;
	path_mtu_record(
	    &watch->probes.nodes[index].paths[message.link], &message);
	if (!message.is_echo) {
		message.is_echo = true;
		send_message(watch, index, message);
	}
	return true;
}

void
probes_note_retransmits(struct probes *probes, uint64_t retransmits)
{
	bool is_rising = probes->has_limit && retransmits > probes->retransmits;

	probes->nrising = is_rising ? probes->nrising + 1 : 0;
	probes->retransmits = retransmits;
}
