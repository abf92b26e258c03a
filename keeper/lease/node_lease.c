/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/node_lease.h"

#include <string.h>
#include <sys/random.h>
#include <time.h>

#include "fencing/decide_address.h"
#include "fencing/lease.h"
#include "gauss/files/small_file.h"
#include "keeper/api/registry.h"
#include "keeper/databases.h"
#include "keeper/lease/addresses.h"
#include "keeper/lease/node_watchdog.h"
#include "keeper/record/pause.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "lib/own_files.h"
#include "lib/wire.h"

size_t
lease_code_put(unsigned char *buf, size_t size, const struct lease_beat *beat)
{
	struct wire_out out =
	    wire_begin(buf, size, LEASE_CODE_KIND, WIRE_NO_DATABASE);

	wire_put(&out, beat->epoch, 8);
	wire_put(&out, beat->number, 8);
	wire_put(&out, beat->lease_ms, 4);
	wire_put(&out, beat->blind_ms, 4);
	wire_put(&out, beat->is_urgent, 1);
	wire_put(&out, beat->nhashes, 1);
	for (unsigned i = 0; i < beat->nhashes; i++)
		wire_put(&out, beat->hashes[i], 4);
	wire_put(&out, beat->nechoes, 1);
	for (unsigned i = 0; i < beat->nechoes; i++) {
		wire_put(&out, beat->echoes[i].node, 4);
		wire_put(&out, beat->echoes[i].epoch, 8);
		wire_put(&out, beat->echoes[i].number, 8);
		wire_put(&out, beat->echoes[i].left_ms, 4);
	}
	return wire_end(&out);
}

static void
get_echo(struct wire_in *in, struct lease_echo *ret_echo)
{
	ret_echo->node = (uint32_t)wire_get(in, 4);
	ret_echo->epoch = wire_get(in, 8);
	ret_echo->number = wire_get(in, 8);
	ret_echo->left_ms = (uint32_t)wire_get(in, 4);
}

bool
lease_code_get(const struct wire_packet *packet, struct lease_beat *ret_beat)
{
	struct wire_in in = packet->in;
	struct lease_beat beat = { 0 };

	if (packet->kind != LEASE_CODE_KIND)
		return false;
	beat.epoch = wire_get(&in, 8);
	beat.number = wire_get(&in, 8);
	beat.lease_ms = (uint32_t)wire_get(&in, 4);
	beat.blind_ms = (uint32_t)wire_get(&in, 4);
	beat.is_urgent = wire_get_upto(&in, 1, 1) != 0;
	beat.nhashes = wire_get_upto(&in, 1, LEASE_HASHES_MAX);
	for (unsigned i = 0; i < beat.nhashes; i++)
		beat.hashes[i] = (uint32_t)wire_get(&in, 4);
	beat.nechoes = wire_get_upto(&in, 1, LEASE_ECHOES_MAX);
	for (unsigned i = 0; i < beat.nechoes; i++)
		get_echo(&in, &beat.echoes[i]);
	if (!wire_is_read(&in))
		return false;
	*ret_beat = beat;
	return true;
}

/*
 * A keeper requests a lease for this long after its start, whatever its
 * databases need, because it learns of them only when the agents call monitor.
 */
#define UNKNOWING_MS 15000

#define HANDOVER_FILE "lease"

static struct {
	const struct node_lease_callbacks *callbacks;
	const char *directory;
	struct lease lease;
	struct lease_times times; /* as configured */
	int64_t stored_ms;        /* the T_wait in HANDOVER_FILE */
	struct lease_direct_message
	    heartbeat; /* messages sent directly to each node */
	/* The lease depends on direct messages, which was logged. */
	bool is_direct;
	struct partition_group group;
	struct partition_verdict verdict;
	unsigned device_votes; /* as cast at present */
	struct ring device_ring;
	struct loop_timer beat;
	struct loop_timer edge; /* for an event between two lease requests */
	bool was_held;          /* as last logged */
	/* Wall clock time of each node's last lease request. */
	struct {
		uint32_t node;
		int64_t at_s;
	} asked[PARTITION_NODES_MAX];
} us;

static void
store_handover(bool is_exit)
{
	struct lease_handover handover =
	    lease_hand_over(&us.lease, is_exit, moment_now());

	us.stored_ms = handover.wait_ms;
	if (own_file_replace(
		us.directory, HANDOVER_FILE, &handover, sizeof(handover)) != 0)
		log_warning(
		    "cannot store how long leases last: a restarted keeper will go by corosync.conf");
}

/* Must precede an echo, so that a restarted keeper waits long enough. */
static void
store_promise(void)
{
	if (us.lease.promised_ms != us.stored_ms)
		store_handover(false);
}

static void
load_handover(void)
{
	struct lease_handover handover;
	char bytes[sizeof(handover) + 1];

	if (small_file_read_head(us.directory, HANDOVER_FILE, bytes,
		sizeof(bytes)) != (ssize_t)sizeof(handover))
		return;
	memcpy(&handover, bytes, sizeof(handover));
	lease_inherit(&us.lease, &handover);
	/* This keeper may return the lease, so the next must not inherit it. */
	store_handover(false);
}

static void
send_beat(struct moment now)
{
	unsigned char buf[LEASE_CODE_MAX];
	struct lease_beat beat;
	size_t n;

	if (us.group.nnodes == 0 || !lease_next(&us.lease, now, &beat))
		return;
	store_promise();
	n = lease_code_put(buf, sizeof(buf), &beat);
	if (n > 0)
		(void)us.callbacks->send(buf, n);
}

static bool
may_act_on_device(void)
{
	return us.verdict.device_votes != 0 &&
	       ring_equal(us.verdict.ring, us.group.ring);
}

static bool
acts_alone(void)
{
	unsigned n = 0;

	for (unsigned i = 0; i < us.verdict.nvoters; i++)
		n += us.verdict.voters[i].in_ring;
	return n == 1 && may_act_on_device();
}

/*
 * Counts the quorum device's vote as soon as it is cast, so that a primary that
 * is left alone keeps its lease until decisions may use the vote. It counts
 * only for its own ring.
 */
static void
count_votes(void)
{
	struct partition_verdict verdict = us.verdict;
	const struct voter *voters = verdict.voters;
	bool is_weighed = databases_weigh(&verdict);
	struct lease_votes votes = { .quorum = verdict.quorum };

	for (unsigned i = 0; i < verdict.nvoters && i < LEASE_NODES_MAX; i++) {
		votes.voters[i].node = voters[i].node;
		votes.voters[i].votes = voters[i].votes;
		votes.nvoters++;
	}
	if (!is_weighed && ring_equal(us.group.ring, us.device_ring))
		votes.device_votes = us.device_votes;
	votes.is_tentative = votes.device_votes != 0 && !may_act_on_device();
	lease_on_votes(&us.lease, &votes);
}

static bool
is_needed(struct moment now)
{
	struct database *database;

	if (us.callbacks->is_fenced())
		return false;
	if (moment_between_ms(us.lease.started, now) < UNKNOWING_MS)
		return true;
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (leased_database_needs_lease(database))
			return true;
	return addresses_any() || node_watchdog_needs_lease();
}

/* A node that is being fenced wants no lease, but may still be killing its
 * database and removing its addresses. */
static bool
may_return(void)
{
	struct database *database;

	if (us.callbacks->is_fenced())
		return false;
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (leased_database_is_being_killed(database))
			return false;
	return true;
}

static void
log_change(struct moment now)
{
	bool is_held = lease_is_held(&us.lease, now);

	if (is_held == us.was_held)
		return;
	us.was_held = is_held;
	if (is_held)
		log_info(
		    "this node has the lease, which lasts %.1f s after each renewal by a majority",
		    (double)us.lease.times.lease_ms / 1000);
	else if (us.lease.is_wanted && us.lease.end.ms == 0)
		log_info(
		    "this node had given up its lease, and asks for it again");
	else if (us.lease.is_wanted)
		log_warning(
		    "this node has lost its lease: no majority has renewed it for %.1f s",
		    (double)moment_between_ms(
			moment_after(us.lease.end, -us.lease.times.lease_ms),
			now) /
			1000);
	else
		log_info("this node gave up its lease: nothing here needs it");
}

/* Returns true if a pause lets an address of this database stay without a
 * lease. */
static bool
may_stay(const char *name)
{
	struct address_database all[DATABASES_MAX];
	const struct database *database;
	unsigned n = 0;

	for (; n < DATABASES_MAX && (database = databases_at(n)) != NULL; n++) {
		const struct record *record = view_last_record(&database->view);

		all[n] = (struct address_database){ .name = database->name,
			.is_paused = pause_frees_leases(record),
			.is_primary_here =
			    record->primary.node == database->self ||
			    leased_database_needs_lease(database) };
	}
	return decide_address_stays(name, all, n);
}

void
node_lease_end(const char *cause)
{
	struct database *database;

	addresses_drop(cause, may_stay);
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		/* An agent may have released it while the keeper hung. */
		if (leased_database_lives_by_lease(database) &&
		    !registry_is_revoked(database->name))
			leased_database_kill(database, cause);
}

static void
end_without_lease(struct moment now)
{
	if (us.lease.is_wanted &&
	    moment_left_ms(lease_ends(&us.lease), now) == 0)
		node_lease_end(
		    "this node's lease ends within a second, or has ended, and was not renewed");
}

static void
on_edge_timer(void *context)
{
	(void)context;
	node_lease_tick(moment_now());
}

/*
 * Databases must be killed within the second before the watchdog resets the
 * node, and the regular interval is too long for that. Overdue actions are
 * repeated at each interval.
 */
static void
watch_edges(struct moment now)
{
	int64_t left_ms = moment_left_ms(lease_ends(&us.lease), now);
	int64_t feed_ms = node_watchdog_last_feed_ms(now);

	if (!us.lease.is_wanted)
		left_ms = 0;
	if (feed_ms > 0 && (left_ms == 0 || feed_ms < left_ms))
		left_ms = feed_ms;
	if (left_ms > 0)
		loop_set(&us.edge, left_ms, on_edge_timer, NULL);
	else
		loop_unset(&us.edge);
}

/* A short lease relies on direct messages, which a firewall may block. Without
 * them it must outlast a change of the ring. */
static void
choose_times(void)
{
	struct lease_times times = us.times;
	bool has_reached_all = true;

	for (unsigned i = 0; i < us.group.nnodes; i++)
		if (us.group.nodes[i] != us.lease.self)
			has_reached_all &=
			    us.callbacks->has_reached(us.group.nodes[i]);
	if (!has_reached_all) {
		times.lease_ms += times.blind_ms - times.wait_ms;
		times.wait_ms = times.blind_ms;
	}
	if (times.lease_ms != us.lease.times.lease_ms)
		log_info("a lease lasts %.1f s, %s",
		    (double)times.lease_ms / 1000,
		    times.lease_ms == us.times.lease_ms
			? "as corosync is configured"
			: "until all nodes have answered direct messages");
	lease_set_times(&us.lease, &times);
}

void
node_lease_tick(struct moment now)
{
	bool was_wanted = us.lease.is_wanted;
	uint32_t hashes[ADDRESSES_MAX];
	unsigned nhashes;

	choose_times();
	count_votes();
	if (acts_alone())
		lease_pair_release(&us.lease);
	addresses_tick(now);
	nhashes = addresses_hashes(hashes);
	lease_set_hashes(&us.lease, hashes, nhashes);
	lease_want(&us.lease, is_needed(now), now);
	if (may_return())
		lease_return(&us.lease);
	if (lease_hurries(&us.lease) || (us.lease.is_wanted && !was_wanted))
		send_beat(now);
	log_change(now);
	end_without_lease(now);
	/* A feed counts from the present, and the steps above take time. */
	node_watchdog_tick(moment_now());
	watch_edges(now);
}

/* Direct messages, while corosync forms a ring. */

static uint64_t
mark_of(struct ring ring)
{
	return ring.seq ^ (uint64_t)ring.node << 32;
}

static void
request_directly(struct moment now)
{
	struct lease_question question = { .number = 0 };

	if (us.group.nnodes > 0)
		(void)lease_direct_ask(
		    &us.lease, mark_of(us.group.ring), now, &question);
	if (question.number == us.heartbeat.question.number)
		return;
	us.heartbeat.question = question;
	us.callbacks->send_direct(&us.heartbeat);
}

/* Logs once that this node has its lease only because of direct messages. */
static void
log_direct(struct moment now)
{
	int64_t late_ms = moment_between_ms(us.lease.renewed, now);
	bool is_direct =
	    lease_is_held(&us.lease, now) &&
	    late_ms > us.lease.times.lease_ms - us.lease.times.kill_ms;

	if (is_direct && !us.is_direct)
		log_warning(
		    "corosync has delivered nothing for %.1f s: this node keeps its lease, since a majority answers it directly",
		    (double)late_ms / 1000);
	us.is_direct = is_direct;
}

static void
set_reply(uint32_t node, const struct lease_question *question)
{
	unsigned i = 0;

	while (
	    i < us.heartbeat.nreplies && us.heartbeat.replies[i].node != node)
		i++;
	if (i == LEASE_NODES_MAX)
		return;
	store_promise();
	if (i == us.heartbeat.nreplies)
		us.heartbeat.nreplies++;
	us.heartbeat.replies[i] =
	    (struct lease_reply){ node, question->epoch, question->number };
	us.callbacks->send_direct(&us.heartbeat);
}

static void
forget_replies(void)
{
	if (us.heartbeat.nreplies == 0)
		return;
	us.heartbeat.nreplies = 0;
	memset(us.heartbeat.replies, 0, sizeof(us.heartbeat.replies));
	us.callbacks->send_direct(&us.heartbeat);
}

void
node_lease_on_direct(
    uint32_t node, const struct lease_direct_message *heartbeat)
{
	struct moment now = moment_now();

	if (heartbeat->question.number != 0 && us.group.nnodes > 0 &&
	    lease_direct_on_request(&us.lease, mark_of(us.group.ring), node,
		&heartbeat->question, now))
		set_reply(node, &heartbeat->question);
	for (unsigned i = 0; i < heartbeat->nreplies; i++)
		lease_direct_count(
		    &us.lease, node, &heartbeat->replies[i], now);
	node_lease_tick(now);
}

static void
on_beat_timer(void *context)
{
	struct moment now = moment_now();

	(void)context;
	send_beat(now);
	request_directly(now);
	log_direct(now);
	node_lease_tick(now);
	loop_set(&us.beat, LEASE_BEAT_MS, on_beat_timer, NULL);
}

void
node_lease_init(const char *directory,
    const struct node_lease_callbacks *callbacks, struct moment now)
{
	uint64_t epoch = 0;

	/* Without entropy, the clock is good enough to identify this keeper
	 * process. */
	if (getrandom(&epoch, sizeof(epoch), GRND_NONBLOCK) != sizeof(epoch))
		epoch = (uint64_t)now.ms;
	memset(&us, 0, sizeof(us));
	us.callbacks = callbacks;
	us.directory = directory;
	lease_init(&us.lease, epoch, now);
	load_handover();
	on_beat_timer(NULL);
}

void
node_lease_done(void)
{
	store_handover(true);
	loop_unset(&us.beat);
	loop_unset(&us.edge);
}

void
node_lease_set_times(const struct lease_times *times)
{
	if (times->tolerance_s != 0 &&
	    times->tolerance_s != us.lease.times.tolerance_s)
		log_info("a stall of less than %u s is tolerated",
		    times->tolerance_s);
	us.times = *times;
	choose_times();
}

void
node_lease_on_evidence(const struct lease_evidence *evidence, struct moment now)
{
	lease_pair_on_evidence(&us.lease, evidence, now);
	if (us.lease.pair.limit_ms != 0)
		node_lease_tick(now);
}

void
node_lease_on_group(
    uint32_t self, const struct partition_group *group, struct moment now)
{
	us.group = *group;
	forget_replies();
	lease_on_group(&us.lease, self, group->nodes, group->nnodes);
	node_lease_tick(now);
}

void
node_lease_on_device(unsigned votes, struct ring ring)
{
	us.device_votes = votes;
	us.device_ring = ring;
	count_votes();
}

void
node_lease_on_verdict(const struct partition_verdict *verdict)
{
	us.verdict = *verdict;
	count_votes();
}

static void
note_clock(uint32_t node)
{
	unsigned i = 0;

	while (i < PARTITION_NODES_MAX - 1 && us.asked[i].node != 0 &&
	       us.asked[i].node != node)
		i++;
	us.asked[i].node = node;
	us.asked[i].at_s = (int64_t)time(NULL);
}

bool
node_lease_echoed_before(uint32_t node, int64_t clock_s)
{
	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++)
		if (us.asked[i].node == node)
			return us.asked[i].at_s < clock_s;
	return clock_s != 0;
}

bool
node_lease_on_packet(
    uint32_t sender, const struct wire_packet *packet, struct moment now)
{
	struct lease_beat beat;

	if (!lease_code_get(packet, &beat))
		return false;
	lease_on_beat(&us.lease, sender, &beat, now);
	addresses_note_recent(beat.hashes, beat.nhashes, now);
	if (beat.number != 0)
		note_clock(sender);
	node_lease_tick(now);
	return true;
}

bool
node_lease_is_held(struct moment now)
{
	return lease_is_held(&us.lease, now);
}

const struct lease *
node_lease_lease(void)
{
	return &us.lease;
}
