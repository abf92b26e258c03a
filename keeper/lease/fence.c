/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/fence.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/reboot.h>
#include <unistd.h>

#include "fencing/decide_address.h"
#include "fencing/fenced_marker.h"
#include "gauss/programs/proc_table.h"
#include "keeper/connection.h"
#include "keeper/databases.h"
#include "keeper/history/fencing_history.h"
#include "keeper/lease/addresses.h"
#include "keeper/lease/node_lease.h"
#include "keeper/lease/node_watchdog.h"
#include "keeper/pacemaker/pacemaker_messages.h"
#include "lib/log.h"
#include "lib/moment.h"
#include "lib/wire.h"

size_t
fence_code_put(
    unsigned char *buf, size_t size, const struct fence_message *message)
{
	struct wire_out out =
	    wire_begin(buf, size, FENCE_CODE_KIND, WIRE_NO_DATABASE);

	wire_put(&out, message->is_order, 1);
	wire_put(&out, message->target, 4);
	wire_put(&out, message->is_insistent, 1);
	wire_put(&out, message->action, 1);
	wire_put(&out, message->reply, 1);
	return wire_end(&out);
}

bool
fence_code_get(
    const struct wire_packet *packet, struct fence_message *ret_message)
{
	struct wire_in in = packet->in;
	struct fence_message message = { 0 };

	if (packet->kind != FENCE_CODE_KIND)
		return false;
	message.is_order = wire_get_upto(&in, 1, 1) != 0;
	message.target = (uint32_t)wire_get(&in, 4);
	message.is_insistent = wire_get_upto(&in, 1, 1) != 0;
	message.action =
	    (enum fence_action)wire_get_upto(&in, 1, FENCE_ISOLATE);
	message.reply =
	    (enum fence_response)wire_get_upto(&in, 1, FENCE_SAYS_HARMLESS);
	if (!wire_is_read(&in))
		return false;
	*ret_message = message;
	return true;
}

/*
 * This node may be healthy although Pacemaker wants to fence it.
 *
 * Pacemaker fences a node even if only its controller has crashed, which
 * pacemakerd restarts within a second.
 */

#define PACEMAKERD "pacemakerd"
#define CONTROLLER "pacemaker-controld"
#define LATELY_S   30
/* Only a controller that started this long after pacemakerd was restarted. On a
 * node that has just joined, both have just started. */
#define LONG_AFTER_S 10

static bool
is_well(const struct database *database)
{
	const struct observer *observer = &database->observer;

	/* Sparing the node of a dead primary would only delay the failover. */
	if (observer->pid == 0)
		return !observer->has_died;
	return observer->is_seen && observer->seen.run != 0;
}

/*
 * True if the lease is held and all running databases have answered recently.
 */
static bool
node_health_is_good(struct moment now)
{
	struct database *database;

	if (!node_lease_is_held(now))
		return false;
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (!is_well(database))
			return false;
	return true;
}

/* True if the controller is not running, or was restarted recently, long after
 * Pacemaker started. */
static bool
node_health_controller_crashed(void)
{
	double controller_s, pacemaker_s;

	if (proc_find_daemon(PACEMAKERD, NULL, &pacemaker_s) == 0)
		return false;
	if (proc_find_daemon(CONTROLLER, PACEMAKER_USER, &controller_s) == 0)
		return true;
	return (double)moment_now().ms / 1000 - controller_s < LATELY_S &&
	       controller_s - pacemaker_s > LONG_AFTER_S;
}

static bool
node_health_pacemaker_runs(void)
{
	return proc_find_daemon(PACEMAKERD, NULL, NULL) != 0;
}

#define FORGET_MS 5000  /* a later request starts a new fencing */
#define INSIST_MS 60000 /* a repeat after a refusal is insistent */
#define ORDER_MS  500   /* between repeated orders */
#define ANSWER_MS 300   /* time to send the reply before the node reboots */

/* A fencing that was requested on this node. */
struct round {
	uint32_t node; /* 0: unused entry */
	struct moment begun, asked, ordered, refused;
	bool is_insistent;
	enum fence_response reply;
	bool is_logged; /* the proof was logged */
};

static struct {
	bool (*send)(const void *bytes, size_t nbytes);
	uint32_t self;
	struct partition_group group;
	struct partition_verdict verdict;
	struct round rounds[PARTITION_NODES_MAX];
	/* The state if this node is being fenced. */
	bool is_target, is_harmless;
	enum fence_action action;
	struct moment answered, sent_at;
} us;

void
fence_init(bool (*send)(const void *bytes, size_t nbytes))
{
	memset(&us, 0, sizeof(us));
	us.send = send;
	/* A restarted keeper continues its predecessor's fencing. */
	us.is_target = fenced_marker_forbids(NULL);
	us.action = FENCE_ISOLATE;
}

void
fence_on_group(uint32_t self, const struct partition_group *group)
{
	us.self = self;
	us.group = *group;
}

void
fence_on_verdict(const struct partition_verdict *verdict)
{
	us.verdict = *verdict;
}

bool
fence_is_target(void)
{
	return us.is_target;
}

static void
send_message(const struct fence_message *message)
{
	unsigned char buf[128];
	size_t n = fence_code_put(buf, sizeof(buf), message);

	if (n > 0)
		(void)us.send(buf, n);
}

/* Functions of the node that is fenced. */

static void
answer_with(enum fence_response reply, struct moment now)
{
	struct fence_message message = { .reply = reply };

	us.sent_at = now;
	send_message(&message);
}

static void
fence_self(enum fence_action action, struct moment now)
{
	struct why why;
	struct database *database;

	if (!us.is_target)
		log_error("this node is fenced: everything here is stopped");
	/* Discard proofs of earlier kills. */
	for (unsigned i = 0;
	     !us.is_target && (database = databases_at(i)) != NULL; i++)
		database->leased_database.killer.is_done = false;
	us.action = action;
	if (!fenced_marker_set("another node had it fenced", &why))
		log_error(
		    "this node cannot store that it was fenced, so it confirms nothing: %s",
		    why.text);
	else
		us.is_target = true;
	answer_with(FENCE_SAYS_ENDING, now);
	fence_tick(now);
}

static void
on_order(const struct fence_message *message, struct moment now)
{
	if (!us.is_target && !message->is_insistent &&
	    node_health_is_good(now) && node_health_controller_crashed()) {
		answer_with(FENCE_SAYS_WELL, now);
		return;
	}
	fence_self(message->action, now);
}

static bool
everything_has_ended(void)
{
	struct database *database;
	bool all = true;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++) {
		if (!leased_database_must_still_end(database))
			continue;
		all = false;
		leased_database_end(database);
	}
	if (addresses_any())
		addresses_drop("this node is fenced", NULL);
	return all && !addresses_any();
}

static void
do_action(void)
{
	switch (us.action) {
	case FENCE_REBOOT:
		log_error("this node reboots: it was fenced");
		(void)reboot(RB_AUTOBOOT);
		break;
	case FENCE_OFF:
		log_error("this node switches itself off: it was fenced");
		(void)reboot(RB_POWER_OFF);
		break;
	case FENCE_ISOLATE:
		break;
	}
}

/* Without Pacemaker nothing can start a database, so the marker is removed. */
static void
end_isolation(void)
{
	if (us.action != FENCE_ISOLATE || node_health_pacemaker_runs())
		return;
	log_info("Pacemaker has stopped on this node: its isolation ends");
	fenced_marker_remove();
	us.is_target = us.is_harmless = false;
}

void
fence_tick(struct moment now)
{
	if (!us.is_target)
		return;
	if (!us.is_harmless) {
		us.is_harmless = everything_has_ended();
		if (!us.is_harmless)
			return;
		us.answered = now;
		answer_with(FENCE_SAYS_HARMLESS, now);
		return;
	}
	if (moment_between_ms(us.answered, now) >= ANSWER_MS)
		do_action();
	if (moment_between_ms(us.sent_at, now) >= ORDER_MS) {
		answer_with(FENCE_SAYS_HARMLESS, now);
		end_isolation();
	}
}

/* Functions of the node that requests the fencing. */

static struct round *
find_round(uint32_t node)
{
	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++)
		if (us.rounds[i].node == node)
			return &us.rounds[i];
	return NULL;
}

static void
on_reply(uint32_t sender, enum fence_response reply)
{
	struct round *round = find_round(sender);

	if (round != NULL)
		round->reply = reply;
}

bool
fence_on_packet(
    uint32_t sender, const struct wire_packet *packet, struct moment now)
{
	struct fence_message message;

	if (!fence_code_get(packet, &message))
		return false;
	if (!message.is_order)
		on_reply(sender, message.reply);
	else if (message.target == us.self && sender != us.self)
		on_order(&message, now);
	return true;
}

static bool
is_member(uint32_t node)
{
	for (unsigned i = 0; i < us.group.nnodes; i++)
		if (us.group.nodes[i] == node)
			return true;
	return false;
}

static bool
views_are_active(void)
{
	struct database *database;

	if (!us.verdict.quorate || !ring_equal(us.verdict.ring, us.group.ring))
		return false;
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (!view_is_active(&database->view))
			return false;
	return true;
}

/* Time until all leases that depend on this node's replies have expired. */
static int64_t
unarmed_ms(struct moment now)
{
	int64_t longest = 0;

	for (unsigned i = 0; i < us.verdict.nvoters; i++) {
		uint32_t node = us.verdict.voters[i].node;
		int64_t left =
		    moment_left_ms(lease_over(node_lease_lease(), node), now);

		if (node != us.self && left > longest)
			longest = left;
	}
	return longest;
}

static void
gather_facts(const struct round *round, const char *target, struct moment now,
    struct fence_facts *facts)
{
	*facts = (struct fence_facts){
		.target = target,
		.is_configured = round->node != 0,
		.is_self = round->node == us.self,
		.is_minority = us.verdict.nvoters > 0 && !us.verdict.quorate &&
			       ring_equal(us.verdict.ring, us.group.ring),
		.is_active = views_are_active(),
		.all_reported = lease_all_reported(
		    node_lease_lease(), us.group.nodes, us.group.nnodes),
		.is_alone = us.group.nnodes == 1 && us.verdict.nvoters > 1,
		.unarmed_ms = unarmed_ms(now),
		.is_member = is_member(round->node),
		.response = round->reply,
		.asked_ms = moment_between_ms(round->begun, now),
		.left_ms = moment_left_ms(
		    lease_over(node_lease_lease(), round->node), now),
	};
}

/* Requests within FORGET_MS belong to the same fencing. */
static struct round *
round_of(uint32_t node, struct moment now)
{
	struct round *round = find_round(node);

	if (round == NULL)
		round = find_round(0);
	if (round == NULL)
		round = &us.rounds[0];
	if (round->node != node ||
	    moment_between_ms(round->asked, now) >= FORGET_MS) {
		bool insists =
		    round->node == node && round->refused.ms != 0 &&
		    moment_between_ms(round->refused, now) < INSIST_MS;

		*round = (struct round){
			.node = node, .begun = now, .is_insistent = insists
		};
	}
	round->asked = now;
	return round;
}

static void
send_order(struct round *round, uint32_t action, struct moment now)
{
	struct fence_message message = { .is_order = true,
		.target = round->node,
		.is_insistent = round->is_insistent,
		.action = action <= FENCE_ISOLATE ? (enum fence_action)action
						  : FENCE_REBOOT };

	if (!is_member(round->node) || round->reply == FENCE_SAYS_HARMLESS ||
	    moment_between_ms(round->ordered, now) < ORDER_MS)
		return;
	round->ordered = now;
	send_message(&message);
}

static void
answer_verdict(struct round *round, enum fence_verdict verdict,
    struct moment now, struct answer *answer)
{
	answer->kind = ANSWER_WAITING;
	if (decide_fence_is_refusal(verdict)) {
		answer->kind = ANSWER_REFUSED;
		round->refused = now;
	} else if (decide_fence_is_proof(verdict)) {
		answer->kind = ANSWER_DONE;
	}
}

/* Logs the proof and adds it to the history. */
static void
record_proof(struct round *round, const char *target, const struct why *proof)
{
	if (!round->is_logged) {
		log_warning("a fencing has succeeded: %s", proof->text);
		fencing_history_add(target, connection_name_of(us.self),
		    "fence_gaussha", proof->text);
	}
	round->is_logged = true;
}

/* Returns the time of the node's last fencing, as the agent or the keeper
 * knows. */
static int64_t
fenced_at_s(const struct request *request, const char *node)
{
	int64_t read_s = fencing_poll_newest_s(node);

	return strcmp(request->node, node) == 0 && request->fenced_at_s > read_s
		   ? request->fenced_at_s
		   : read_s;
}

static const struct address_other *
list_others(const struct request *request, struct moment now, unsigned *ret_n)
{
	static struct address_other others[PARTITION_NODES_MAX];
	static char names[PARTITION_NODES_MAX][REQUEST_NAME_MAX];
	uint32_t node, mark = addresses_hash(request->address);
	unsigned n = 0;

	for (unsigned i = 0;
	     n < PARTITION_NODES_MAX &&
	     connection_node_at(i, &node, names[n], sizeof(names[n]));
	     i++) {
		if (node == us.self)
			continue;
		others[n] = (struct address_other){
			.name = names[n],
			.is_member = is_member(node),
			.holds = lease_has_hash(node_lease_lease(), node, mark),
			.is_fenced = node_lease_echoed_before(
			    node, fenced_at_s(request, names[n])),
			.left_ms = moment_left_ms(
			    lease_over(node_lease_lease(), node), now),
		};
		n++;
	}
	*ret_n = n;
	return others;
}

void
fence_ask_address(
    const struct request *request, struct moment now, struct answer *answer)
{
	const struct address_other *other;
	struct address_facts facts = {
		.is_fenced = us.is_target,
		.is_active = views_are_active(),
		.has_lease =
		    node_lease_is_held(now) && node_watchdog_may_serve(now),
		.is_dropping = addresses_are_dropped(),
		.was_ours = addresses_is_recent(request->address, now),
		.all_reported = lease_all_reported(
		    node_lease_lease(), us.group.nodes, us.group.nnodes),
	};
	enum address_verdict verdict;

	/* Without a database there are no leases: Pacemaker decides. */
	if (request->database[0] == '\0' && !databases_are_registered())
		return;
	/* The node needs a lease from now on. */
	if (!addresses_hold(request->address, now)) {
		answer->kind = ANSWER_REFUSED;
		why_set(&answer->why, "the keeper has no room for an address");
		return;
	}
	addresses_assign(request->address, request->database);
	node_lease_tick(now);
	facts.others = list_others(request, now, &facts.nothers);
	verdict = decide_address(&facts, &other);
	decide_address_why(verdict, other, &answer->why);
	answer->around.is_vacated = decide_address_is_vacated(&facts);
	if (verdict == ADDRESS_FENCED_HERE)
		answer->kind = ANSWER_REFUSED;
	else if (verdict != ADDRESS_FREE)
		answer->kind = ANSWER_WAITING;
	if (verdict == ADDRESS_AWAITS_LEASE)
		snprintf(answer->around.primary, sizeof(answer->around.primary),
		    "%s", other->name);
}

static void
check_may_fence(
    const struct request *request, struct moment now, struct answer *answer)
{
	struct round nothing = { .node = connection_node_of(request->node) };
	struct fence_facts facts;
	enum fence_verdict verdict;

	gather_facts(&nothing, request->node, now, &facts);
	verdict = decide_fence_gate(&facts);
	decide_fence_why(&facts, verdict, &answer->why);
	answer_verdict(&nothing, verdict, now, answer);
	if (answer->kind == ANSWER_DONE)
		why_set(&answer->why, "this node may have %s fenced",
		    request->node);
}

void
fence_ask(
    const struct request *request, struct moment now, struct answer *answer)
{
	uint32_t node = connection_node_of(request->node);
	struct fence_facts facts;
	enum fence_verdict verdict;
	struct round *round;

	if (request->kind == REQUEST_FENCE_GATE || node == 0) {
		check_may_fence(request, now, answer);
		return;
	}
	round = round_of(node, now);
	gather_facts(round, request->node, now, &facts);
	if (decide_fence_gate(&facts) == FENCE_NO_LEASE)
		send_order(round, request->action, now);
	verdict = decide_fence(&facts);
	decide_fence_why(&facts, verdict, &answer->why);
	answer_verdict(round, verdict, now, answer);
	if (answer->kind == ANSWER_DONE)
		record_proof(round, request->node, &answer->why);
}

size_t
fence_list(char *text, size_t size)
{
	char name[REQUEST_NAME_MAX];
	uint32_t node;
	size_t n = 0;

	text[0] = '\0';
	for (unsigned i = 0; connection_node_at(i, &node, name, sizeof(name));
	     i++) {
		int more = snprintf(text + n, size - n, "%s,%u,%s\n", name,
		    node, is_member(node) ? "on" : "off");

		if (more < 0 || (size_t)more >= size - n)
			break;
		n += (size_t)more;
	}
	return n;
}
