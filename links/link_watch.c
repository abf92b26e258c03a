/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/link_watch.h"

#include <string.h>
#include <sys/random.h>
#include <time.h>

#include "links/decide_outside.h"
#include "links/link_text.h"
#include "protocol/messages.h"

/* Where a message has come from. */
struct origin {
	unsigned link; /* index of the socket that received the message */
	struct ip address;
	enum sender_kind sender;
	/*
	 * Seconds since the sender was removed from the cluster; 0: it was not.
	 */
	unsigned removed_s;
};

static bool
is_listed(const struct origin *from)
{
	return from->sender != SENDER_UNLISTED &&
	       from->sender != SENDER_REMOVED && from->sender != SENDER_FOREIGN;
}

static unsigned
count_served(const struct link_watch *watch, struct moment now)
{
	return watch->left_out_by == 0
		   ? link_service_seconds(&watch->service, now)
		   : 0;
}

/*
 * Gathers the input of decide_left_out() from a message of a
 * node that has another list of nodes.
 */
static void
left_out_facts_gather(const struct link_watch *watch,
    const struct link_message *message, const struct origin *from,
    struct moment now, struct left_out_facts *ret_facts)
{
	const struct config *config = &watch->corosync.config;

	*ret_facts = (struct left_out_facts){
		.is_fresh =
		    link_message_is_fresh(&watch->freshness, &message->numbers),
		.has_it = is_listed(from),
		.self = config->self,
		.other = message->sender,
		.other_served_s = decide_left_out_claim(message->served_s,
		    message->identity.removed_s, from->removed_s),
		.is_other_left_out = message->identity.is_left_out,
		.has_other_no_removal = message->identity.installation != 0 &&
					message->identity.removed_s == 0,
		.is_only_self_removed =
		    message->identity.removed_s != 0 && from->removed_s == 0,
	};
	for (unsigned i = 0; i < message->nnodes; i++) {
		const struct heartbeat *heartbeat = &message->heartbeats[i];

		ret_facts->has_us |= message->nodes[i] == config->self;
		/*
		 * The sender's list has the id of the primary that this node
		 * saw last. If the sender knows that id as a standby, it
		 * belongs to another server.
		 */
		if (message->nodes[i] == watch->service.primary)
			ret_facts->has_our_primary =
			    heartbeat->has_primary || heartbeat->epoch == 0;
	}
	ret_facts->served_s = link_service_seconds_against(
	    &watch->service, ret_facts, count_served(watch, now));
}

/* Time between queries of corosync while all links work. */
#define ASK_MS 2000
/*
 * When a message arrives with a node list that differs from this node's,
 * corosync's configuration is read again if the last read is older than this.
 */
#define STRANGER_MS 2000
#define TRY_MS      2000 /* between two attempts to open the socket */
/* The time after which nft's rules are renewed, in case they were flushed. */
#define FILTER_MS           10000
#define ADOPT_MS            1000
#define TOKEN_LOSS_LEAST_MS 3000
/* After this long, an absent node is no longer kept out of the ring. */
#define ABSENT_MS 600000
/*
 * A link works, or is broken, after a number of messages in a row were
 * received, or lost. That number is corosync's token timeout divided by
 * PER_MESSAGE_MS, but at least NEEDED_LEAST.
 */
#define NEEDED_LEAST   3
#define PER_MESSAGE_MS 250
#define UNFIT_MS       10000

static struct heartbeat *
own_heartbeat(struct link_watch *watch)
{
	return &watch->heartbeats.nodes[watch->heartbeats.self].heartbeat;
}

/*
 * Returns a number that is higher after each restart of the keeper, unless the
 * clock is set back.
 */
static uint64_t
new_epoch(void)
{
	struct timespec now;

	(void)clock_gettime(CLOCK_REALTIME, &now);
	return (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
}

/*
 * Returns a nonce that is never 0: a random number or, if there is none, the
 * present time, which does not repeat either.
 */
static uint64_t
new_nonce(void)
{
	uint64_t random = 0;

	if (getrandom(&random, sizeof(random), GRND_NONBLOCK) !=
	    (ssize_t)sizeof(random))
		random = new_epoch();
	return random != 0 ? random : 1;
}

/* The functions below follow corosync's configuration. */

static void
close_socket(struct link_watch *watch)
{
	if (watch->is_open)
		peer_socket_close(&watch->socket);
	watch->is_open = false;
}

/*
 * Opens the socket and forgets the other nodes' reports. A new epoch, the
 * number that identifies this run, tells them that this node's message numbers
 * start again.
 */
static void
open_socket(struct link_watch *watch, struct moment now)
{
	const struct config *config = &watch->corosync.config;
	unsigned self = config_index(config, config->self);
	const struct link_reply *reply = NULL;

	why_set(&watch->problem, "%s", "");
	watch->left_out_by = 0;
	if (self < CONFIG_NODES_MAX) {
		reply =
		    link_privileged_ask(&watch->privileged, LINK_READ_KEY, 0);
		memcpy(watch->key, reply->key, sizeof(watch->key));
		watch->left_out_by = reply->left_out_by;
		watch->problem = reply->why;
	}
	watch->is_open = reply != NULL && reply->ok &&
			 peer_socket_open(&watch->socket, &config->nodes[self],
			     LINK_WATCH_PORT, &watch->problem);
	heartbeats_begin(
	    &watch->heartbeats, config->nnodes, self, new_epoch(), now);
	memset(&watch->probes, 0, sizeof(watch->probes));
	memset(watch->heard, 0, sizeof(watch->heard));
	watch->begun = now;
	watch->has_adopted = false;
	watch->outside = 0;
}

/* Queries corosync rarely while its state is not needed: a request that arrives
 * while corosync forms a ring makes it spin at real-time priority. */
static void
ask_corosync(struct link_watch *watch, struct moment now)
{
	bool is_anew = !moment_is_set(watch->corosync.read);

	if (watch->corosync.is_there && !is_anew &&
	    !heartbeats_are_disturbed(&watch->heartbeats) &&
	    watch->probes.nrising == 0 &&
	    moment_between_ms(watch->asked, now) < ASK_MS)
		return;
	watch->asked = now;
	watch->corosync =
	    link_privileged_ask(&watch->privileged, LINK_ASK_COROSYNC, is_anew)
		->report;
	probes_note_retransmits(
	    &watch->probes, watch->corosync.state.retransmits);
}

static bool
read_corosync(struct link_watch *watch, struct moment now)
{
	struct link_report *corosync = &watch->corosync;

	ask_corosync(watch, now);
	if (corosync->turn != watch->turn) {
		close_socket(watch);
		if (corosync->is_there)
			link_service_set_nodes(
			    &watch->service, &corosync->config, now);
		watch->turn = corosync->turn;
		watch->tried = MOMENT_UNSET;
	}
	if (corosync->is_there && !watch->is_open &&
	    corosync->shape.has_links &&
	    moment_between_ms(watch->tried, now) >= TRY_MS) {
		watch->tried = now;
		open_socket(watch, now);
	}
	return corosync->is_there;
}

/* The functions below send this node's messages. */

/*
 * Fills in this node's message. If without is not 0, the node with that id is
 * omitted from the list.
 */
static void
fill_message(const struct link_watch *watch, unsigned served_s,
    uint32_t without, struct link_message *ret_message)
{
	const struct config *config = &watch->corosync.config;

	*ret_message = (struct link_message){ .sender = config->self,
		.served_s = served_s,
		.lease = watch->order.lease,
		.numbers.question = watch->freshness.question,
		.identity = { .cluster = watch->order.roster.cluster,
		    .installation = watch->order.roster.installation,
		    .is_left_out = watch->left_out_by != 0 } };
	for (unsigned i = 0; i < watch->heartbeats.nnodes; i++) {
		if (config->nodes[i].id == without)
			continue;
		ret_message->nodes[ret_message->nnodes] = config->nodes[i].id;
		ret_message->heartbeats[ret_message->nnodes++] =
		    watch->heartbeats.nodes[i].heartbeat;
	}
}

static void
send_to_all(struct link_watch *watch, struct moment now)
{
	const struct config *config = &watch->corosync.config;
	uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	struct link_message message;
	size_t n;

	fill_message(watch, count_served(watch, now), 0, &message);
	n = MESSAGE_SIGN(
	    bytes, LINK_MESSAGE_BYTES_MAX, watch->key, PACKET_LINK, &message);
	for (unsigned i = 0; n > 0 && i < watch->heartbeats.nnodes; i++)
		for (unsigned j = 0; i != watch->heartbeats.self &&
				     j < config->nodes[i].naddresses;
		     j++)
			peer_socket_send(&watch->socket, j,
			    &config->nodes[i].addresses[j], bytes, n);
}

static void
send_heartbeat(struct link_watch *watch, struct moment now)
{
	own_heartbeat(watch)->number++;
	if (link_nonce_is_due(&watch->freshness, now))
		link_nonce_renew(&watch->freshness, new_nonce(), now);
	send_to_all(watch, now);
}

/*
 * The extra message that is sent here repeats the last heartbeat number,
 * because the receivers count these numbers to measure how long a link has been
 * broken.
 */
void
link_watch_on_order(
    struct link_watch *watch, const struct link_order *order, struct moment now)
{
	bool is_new = !lease_direct_equal(&order->lease, &watch->order.lease);

	watch->order = *order;
	if (is_new && watch->is_open && watch->corosync.config.tolerance_s != 0)
		send_to_all(watch, now);
}

/* The functions below decide which nodes are kept out of the ring. */

/* After a restart of the keeper, copies from the other nodes the set of nodes
 * that are kept out of corosync's ring. */
static void
adopt_outside(struct link_watch *watch, uint32_t alive, struct moment now)
{
	if (watch->has_adopted)
		return;
	NODE_SET_EACH (i, alive & ~NODE_BIT(watch->heartbeats.self)) {
		uint32_t outside = watch->heartbeats.nodes[i].heartbeat.outside;

		if ((outside & NODE_BIT(i)) == 0)
			watch->outside |= outside;
	}
	watch->has_adopted = moment_between_ms(watch->begun, now) >= ADOPT_MS;
}

/*
 * Returns the nodes that have been absent for ABSENT_MS. They are no longer
 * kept out of the ring.
 */
static uint32_t
find_forgotten(const struct link_watch *watch, struct moment now)
{
	uint32_t forgotten = 0;

	for (unsigned i = 0; i < watch->heartbeats.nnodes; i++)
		if (i != watch->heartbeats.self &&
		    moment_between_ms(watch->heartbeats.nodes[i].at, now) >
			ABSENT_MS)
			forgotten |= NODE_BIT(i);
	return forgotten;
}

/*
 * Returns the nodes whose corosync packets this node must drop. A node inside
 * the ring drops the packets of the excluded nodes, and an excluded node those
 * of the nodes inside.
 */
static uint32_t
find_blocked(const struct link_watch *watch)
{
	uint32_t self = NODE_BIT(watch->heartbeats.self);

	/* The cluster has removed this node: drop the packets of all others.
	 * Together with other removed nodes it could have a majority, and
	 * Pacemaker would fence the nodes that serve. */
	if (watch->left_out_by != 0)
		return ~self;
	if ((watch->outside & self) != 0)
		return ~watch->outside;
	return watch->outside;
}

/*
 * Sets nft's rules if the set of nodes whose packets are dropped has changed.
 * Also renews them regularly, because nft may have failed and other programs
 * may flush them.
 */
static void
update_filter(struct link_watch *watch, struct moment now)
{
	uint32_t nodes = find_blocked(watch);
	const struct link_reply *reply;
	bool is_same = moment_is_set(watch->filtered) &&
		       nodes == watch->blocked &&
		       watch->corosync.turn == watch->filter_turn;

	if (is_same && ((nodes == 0 && watch->is_filtered) ||
			   moment_between_ms(watch->filtered, now) < FILTER_MS))
		return;
	watch->blocked = nodes;
	watch->filter_turn = watch->corosync.turn;
	watch->filtered = now;
	reply = link_privileged_ask(&watch->privileged, LINK_BLOCK, nodes);
	watch->is_filtered = reply->ok;
	why_set(&watch->problem, "%s", "");
	if (watch->is_filtered)
		watch->has_rules = nodes != 0;
	else if (nodes != 0)
		why_set(&watch->problem,
		    "a broken link disturbs the whole cluster: %.300s",
		    reply->why.text);
	else if (watch->has_rules) /* if not, a missing nft is harmless */
		why_set(&watch->problem,
		    "the packet filter still keeps nodes out of the cluster: %.300s",
		    reply->why.text);
}

static void
update_outside(struct link_watch *watch, struct moment now)
{
	struct heartbeat *own = own_heartbeat(watch);
	unsigned needed = watch->corosync.shape.token_ms / PER_MESSAGE_MS;
	struct heartbeat before = *own;
	struct outside_facts facts;

	heartbeats_judge(&watch->heartbeats,
	    needed > NEEDED_LEAST ? needed : NEEDED_LEAST,
	    watch->corosync.state.linked);
	own->hears &= ~watch->probes.unclear;
	adopt_outside(watch, heartbeats_alive(&watch->heartbeats, now), now);
	outside_facts_gather(watch, now, &facts);
	watch->outside = decide_outside(&facts) & ~find_forgotten(watch, now);
	own->outside = watch->outside;
	if (own->deaf != before.deaf || own->outside != before.outside)
		send_heartbeat(watch, now);
	if (watch->has_adopted || watch->left_out_by != 0)
		update_filter(watch, now);
}

static void
update_token_loss(struct link_watch *watch, uint64_t gathers, struct moment now)
{
	const struct ring_state *state = &watch->corosync.state;
	int64_t lasts_ms = 3 * (int64_t)watch->corosync.shape.token_ms;

	if (state->gathers != gathers ||
	    state->silent_ms > watch->corosync.shape.token_ms / 2)
		watch->token_lost_at = now;
	if (lasts_ms < TOKEN_LOSS_LEAST_MS)
		lasts_ms = TOKEN_LOSS_LEAST_MS;
	own_heartbeat(watch)->has_lost_token =
	    moment_is_recent(watch->token_lost_at, lasts_ms, now);
}

/*
 * Reports that this node cannot acknowledge commits (is_unfit) only after
 * UNFIT_MS, because such a node may be kept out of the ring and fenced. A
 * restart of its database must not cause that.
 */
static void
update_fitness(struct link_watch *watch, struct moment now)
{
	struct heartbeat *own = own_heartbeat(watch);

	if (!watch->order.is_unfit || !moment_is_set(watch->fit_at))
		watch->fit_at = now;
	own->reports_fitness = true;
	own->is_unfit = moment_between_ms(watch->fit_at, now) >= UNFIT_MS;
}

/*
 * Records whether a living node has a primary. Only nodes from which a direct
 * message has arrived count: to a keeper that has just started, a dead node
 * looks alive when another node forwards its last status.
 */
static void
note_service(struct link_watch *watch, struct moment now)
{
	uint32_t node = 0;
	unsigned n = 0;

	NODE_SET_EACH (i, heartbeats_alive(&watch->heartbeats, now))
		if ((i == watch->heartbeats.self ||
			moment_is_set(watch->heard[i])) &&
		    watch->heartbeats.nodes[i].heartbeat.has_primary) {
			node = watch->corosync.config.nodes[i].id;
			n++;
		}
	if (n > 0)
		link_service_note_primary(
		    &watch->service, n == 1 ? node : 0, now);
}

void
link_watch_tick(struct link_watch *watch, struct moment now)
{
	uint64_t gathers = watch->corosync.state.gathers;
	bool has_corosync = read_corosync(watch, now);
	struct heartbeat *own = own_heartbeat(watch);

	if (!watch->is_open)
		return;
	own->has_corosync = has_corosync;
	own->has_primary = watch->order.has_primary;
	own->awaited =
	    config_set(&watch->corosync.config, &watch->order.awaited, 1);
	update_fitness(watch, now);
	if (has_corosync)
		update_token_loss(watch, gathers, now);
	note_service(watch, now);
	probes_tick(watch, now);
	send_heartbeat(watch, now);
	update_outside(watch, now);
}

/* The functions below handle the messages of other nodes. */

static void
set_left_out(struct link_watch *watch, uint32_t by)
{
	if (by == watch->left_out_by)
		return;
	watch->left_out_by = by;
	/*
	 * Never store node id 0: that would delete the file that records this
	 * node's removal from the cluster, which only the keeper may do.
	 */
	if (by != 0)
		watch->problem =
		    link_privileged_ask(&watch->privileged, LINK_LEAVE_OUT, by)
			->why;
}

/*
 * Replies to a message. If the sender's id now belongs to another server, the
 * list in the reply omits that id, so that the sender learns of its removal.
 */
static void
send_reply(struct link_watch *watch, const struct link_message *message,
    const struct origin *from, unsigned served_s)
{
	uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	struct link_message reply;
	size_t n;

	fill_message(
	    watch, served_s, is_listed(from) ? 0 : message->sender, &reply);
	reply.is_answer = true;
	reply.numbers.answer = message->numbers.question;
	/*
	 * A reply to a reply has no nonce, or both nodes would reply forever.
	 */
	if (message->is_answer)
		reply.numbers.question = 0;
	/*
	 * Tell the sender whether this cluster has just added it. If this
	 * keeper was off at that time, its stored list of nodes (the roster)
	 * does not say so, but it classifies the sender as SENDER_NEWCOMER.
	 */
	reply.identity.awaits =
	    from->sender == SENDER_NEWCOMER ||
	    roster_seat_of(&watch->order.roster, message->sender).is_awaited;
	if (watch->left_out_by == 0)
		reply.identity.removed_s = from->removed_s;
	n = MESSAGE_SIGN(
	    bytes, LINK_MESSAGE_BYTES_MAX, watch->key, PACKET_LINK, &reply);
	if (n > 0)
		peer_socket_send(
		    &watch->socket, from->link, &from->address, bytes, n);
}

/* Handles a message of a node that has another list of nodes. */
static void
on_other_nodelist(struct link_watch *watch, const struct link_message *message,
    const struct origin *from, struct moment now)
{
	struct left_out_facts facts;
	unsigned served_s;

	left_out_facts_gather(watch, message, from, now, &facts);
	served_s = facts.served_s;
	facts.served_s = decide_left_out_claim(
	    served_s, from->removed_s, message->identity.removed_s);
	if (decide_left_out(&facts)) {
		/*
		 * Record this node's removal from the cluster only once. After
		 * set_left_out() its time with a primary (served_s) counts as
		 * 0, which would falsify is_outserved, and each change is
		 * stored and logged.
		 */
		if (watch->left_out_by == 0) {
			watch->is_outserved = decide_left_out_at_once(&facts);
			set_left_out(watch, message->sender);
		}
		served_s = 0;
	}
	if (message->sender == watch->left_out_by &&
	    !message->identity.is_left_out)
		watch->is_id_reused = !config_has_address(
		    &watch->corosync.config, message->sender, &from->address);
	/* A message without a nonce is a final reply. */
	if (message->numbers.question != 0)
		send_reply(watch, message, from, served_s);
}

/*
 * Stores the nodes' statuses from a message. Two things are accepted only if
 * the message is proven not to be a replay: a status from an earlier run of a
 * keeper, and the news that the cluster has taken this node back. Without that
 * proof, sends a nonce, to which the sender replies.
 */
static void
record_heartbeats(struct link_watch *watch, const struct link_message *message,
    const struct origin *from, struct moment now)
{
	bool is_proven =
	    link_message_is_fresh(&watch->freshness, &message->numbers);
	bool is_asked = message->is_answer && message->numbers.question != 0;

	if (watch->left_out_by != 0 && !message->identity.is_left_out) {
		if (!is_proven)
			is_asked |= !message->is_answer;
		else if (message->sender == watch->left_out_by ||
			 message->identity.awaits)
			set_left_out(watch, 0);
	}
	for (unsigned i = 0;
	     from->sender == SENDER_NODE && i < watch->heartbeats.nnodes; i++) {
		const struct heartbeat *heartbeat = &message->heartbeats[i];

		if (!is_proven && heartbeats_is_from_earlier_run(
				      &watch->heartbeats, i, heartbeat, now))
			is_asked |= !message->is_answer;
		else
			heartbeats_record(&watch->heartbeats, i, heartbeat,
			    message->nodes[i] == message->sender, now);
	}
	if (is_asked)
		send_reply(watch, message, from, count_served(watch, now));
}

static void
note_peer(struct link_watch *watch, const struct link_message *message,
    struct moment now)
{
	unsigned index = config_index(&watch->corosync.config, message->sender);
	struct link_peer *peer = &watch->peers[index];

	if (index >= CONFIG_NODES_MAX || index == watch->heartbeats.self)
		return;
	watch->heard[index] = now;
	memset(&peer->lease, 0, sizeof(peer->lease));
	if ((message->heartbeats[index].hears &
		NODE_BIT(watch->heartbeats.self)) != 0)
		peer->mutual = message->sender;
	peer->node = message->sender;
	peer->lease.question = message->lease.question;
	for (unsigned i = 0; i < message->lease.nreplies; i++)
		if (message->lease.replies[i].node ==
		    watch->corosync.config.self)
			peer->lease.replies[peer->lease.nreplies++] =
			    message->lease.replies[i];
}

/*
 * Classifies the sender, and stores the result in *from. Returns true if the
 * sender is a node of this cluster with the same list of nodes.
 */
static bool
identify(const struct link_watch *watch, const struct link_message *message,
    struct origin *from, struct moment now)
{
	const struct config *config = &watch->corosync.config;
	unsigned index = config_index(config, message->sender);
	const struct sender_facts facts = {
		.node = message->sender,
		.cluster = message->identity.cluster,
		.installation = message->identity.installation,
		.is_listed = index < CONFIG_NODES_MAX,
		.is_at_address =
		    config_has_address(config, message->sender, &from->address),
		.has_same_list =
		    config_lists(config, message->nodes, message->nnodes),
		.has_rival = index < CONFIG_NODES_MAX &&
			     strangers_overlap(&watch->strangers,
				 &from->address, watch->heard[index], now),
	};
	int64_t when_s = 0;

	from->sender = decide_sender(&watch->order.roster, &facts, &when_s);
	from->removed_s =
	    from->sender == SENDER_REMOVED
		? decide_left_out_age(when_s, watch->order.clock_s)
		: 0;
	return facts.has_same_list && is_listed(from) &&
	       from->sender != SENDER_COPY;
}

/*
 * Records a sender that is not a node of this cluster, and returns true if it
 * is new. A sender without Corosync is ignored: a keeper keeps running after
 * "pcs cluster destroy", but does no harm. If a heartbeat is from an earlier
 * keeper start (a lower epoch) than the node's known one, it comes from a
 * second server with the same id.
 */
static bool
note_stranger(struct link_watch *watch, const struct link_message *message,
    const struct origin *from, struct moment now)
{
	unsigned index = config_index(&watch->corosync.config, message->sender);
	uint64_t epoch = index < CONFIG_NODES_MAX
			     ? watch->heartbeats.nodes[index].heartbeat.epoch
			     : 0;

	for (unsigned i = 0; i < message->nnodes; i++)
		if (message->nodes[i] == message->sender &&
		    message->heartbeats[i].has_corosync &&
		    watch->left_out_by == 0 &&
		    (from->sender != SENDER_NODE ||
			message->heartbeats[i].epoch < epoch))
			return strangers_note(&watch->strangers, &from->address,
			    message->sender, from->sender, now);
	return false;
}

static void
handle_message(struct link_watch *watch, const struct link_message *message,
    struct origin *from, struct moment now)
{
	bool is_peer = identify(watch, message, from, now);
	bool is_new = note_stranger(watch, message, from, now);

	/*
	 * The sender is unknown or has another node list. This node's own list
	 * may be outdated, so read corosync's configuration again.
	 */
	if (!is_peer && (is_new || moment_between_ms(watch->corosync.read,
				       now) > STRANGER_MS)) {
		watch->corosync.read = MOMENT_UNSET;
		if (!read_corosync(watch, now) || !watch->is_open)
			return;
		is_peer = identify(watch, message, from, now);
	}
	if (!is_peer) {
		/*
		 * A clone or another cluster's node must not stop this node,
		 * and gets no reply that could stop it. The exception is a
		 * sender that has removed this node: to a removed server, the
		 * real nodes may look like clones or foreign nodes.
		 */
		if ((from->sender != SENDER_COPY &&
			from->sender != SENDER_FOREIGN) ||
		    message->identity.removed_s != 0)
			on_other_nodelist(watch, message, from, now);
		return;
	}
	record_heartbeats(watch, message, from, now);
	if (from->sender != SENDER_NODE)
		return;
	link_service_learn(&watch->service, message->served_s, now);
	note_peer(watch, message, now);
}

/* Returns true if a valid message was received. */
static bool
receive_on_link(struct link_watch *watch, unsigned link, struct moment now)
{
	static uint8_t bytes[PATH_MTU_MAX];
	static struct link_message message;
	struct origin from = { .link = link };
	bool has_received = false;
	size_t n;

	/* Handling a message may close the sockets, so check each time. */
	for (unsigned i = 0;
	     i < PACKETS_AT_ONCE && watch->is_open && link < watch->socket.n;
	     i++) {
		if (peer_socket_receive(watch->socket.links[link].fd, bytes,
			sizeof(bytes), &n, &from.address) == PACKET_NONE)
			break;
		if (probes_handle(watch, &from.address, bytes, n) ||
		    !MESSAGE_VERIFY(
			bytes, n, watch->key, PACKET_LINK, &message))
			continue;
		handle_message(watch, &message, &from, now);
		has_received = true;
	}
	return has_received;
}

void
link_watch_receive(struct link_watch *watch, struct moment now)
{
	bool has_received = false;

	for (unsigned link = 0; link < watch->socket.n; link++)
		has_received |= receive_on_link(watch, link, now);
	if (has_received && watch->is_open)
		update_outside(watch, now);
}

bool
link_watch_report(const struct link_watch *watch, struct moment now,
    struct link_update *ret_update)
{
	const struct link_report *corosync = &watch->corosync;
	const struct config *config = &corosync->config;
	bool has_problem = watch->problem.text[0] != '\0';
	/* If corosync's transport is not knet, no messages are exchanged. */
	bool needs_none = corosync->is_there && moment_is_set(corosync->read) &&
			  !corosync->shape.has_links;

	if (!watch->is_open && !has_problem && !needs_none)
		return false;
	*ret_update = (struct link_update){ .why = watch->problem,
		.has_stale_rules = watch->has_rules && !watch->is_filtered &&
				   watch->blocked == 0,
		.is_left_out = watch->left_out_by != 0,
		.is_outserved = watch->left_out_by != 0 && watch->is_outserved,
		.beside = heartbeats_beside(&watch->heartbeats, now) };
	memcpy(ret_update->peers, watch->peers, sizeof(watch->peers));
	if (watch->left_out_by != 0)
		why_set(&ret_update->why,
		    "this node was taken out of the cluster, which goes on "
		    "with %s: type pcs cluster destroy here, then add it again",
		    link_text_name(
			config, watch->is_id_reused ? 0 : watch->left_out_by));
	else if (watch->is_open && !has_problem)
		link_text(&watch->heartbeats, config, watch->outside, now,
		    &ret_update->why);
	if (watch->is_open)
		(void)link_text_narrow(&watch->heartbeats, config,
		    heartbeats_alive(&watch->heartbeats, now) | watch->outside,
		    &ret_update->narrow);
	strangers_text(&watch->strangers, config, now, &ret_update->strangers);
	return true;
}
