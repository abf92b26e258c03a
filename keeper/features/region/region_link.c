/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/region/region_link.h"

#include <string.h>

#include "keeper/keeper.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "lib/text.h"

#define READ_MS     1500
#define POST_MS     1000
#define ADMIT_MS    5000 /* deadline and interval of DB_WORKER_REGION_ADMIT */
#define INTERVAL_MS 450
#define HURRIED_MS  40
#define HURRY_MS    30000
/* After a failed read, the other region's primary or leader is not preferred as
 * the source for this long. */
#define FAILED_MS 5000
/* How long a host may take to include this keeper's nonce in its signed notice,
 * before the next host is tried. */
#define STALE_MS 5000
#define ALARM_MS 12000

static const struct regions_side *
other_side(const struct region_state *state)
{
	return &state->regions.sides[1 - state->side];
}

/*
 * Returns the address of the server on which the other region's notice (its
 * status message) is read.
 */
static const char *
read_host(const struct region_state *state)
{
	return state->reads_guests ? state->own_host
				   : other_side(state)->hosts[state->host];
}

static bool
is_unconfirmed(const struct database *database)
{
	return region_state_leads(database) && !database->region.is_confirmed;
}

static void
make_notice(const struct database *database, struct moment now,
    struct region_notice *notice)
{
	const struct region_state *state = &database->region;
	const struct report *head = region_state_head(database, now);
	const struct peers *peers = &database->peers;
	struct content_loss loss = decide_content_last_loss(&database->history);
	/* Limit the number of application names in the notice, so that the
	 * signature still fits. */
	unsigned nnames = REGIONS_HOSTS_MAX - other_side(state)->nhosts;

	*notice = (struct region_notice){
		.region = region_state_own(database),
		.is_leaving = region_state_is_leaving(database, now),
		.is_taking_over = state->is_taking_over,
		.is_unconfirmed = is_unconfirmed(database),
		.is_paused = view_last_record(&database->view)->paused,
		.is_ready = !PEERS_ANY(report, peers, now,
		    report->running &&
			(!report->receiving ||
			    (report->region & REPORT_REGION_CASCADE) != 0)),
		.nnodes = state->regions.sides[state->side].nhosts,
		.nstreaming = region_state_count_streaming(database, now),
		.capacity_mb = wal_limit_least_capacity_mb(database, now),
		.loss_term = loss.term,
		.loss_id = loss.id,
	};
	strcpy(notice->name, state->regions.sides[state->side].name);
	for (unsigned i = 0; i < peers->npeers; i++) {
		const char *name = peers->peer[i].report.application_name;

		if (name[0] != '\0' && notice->nnames < nnames)
			notice->names[notice->nnames++] =
			    region_notice_hash(name);
	}
	if (head == NULL)
		return;
	strcpy(notice->head, head->name);
	strcpy(notice->head_host, head->ha_host);
	notice->head_streams = head->receiving;
	notice->position = (struct position){ head->term, head->lsn };
	/*
	 * If this node is the region's primary or leader, use its latest
	 * observed position instead of that in its report, because a planned
	 * switch waits for this position.
	 */
	if (head->node == database->self &&
	    database->observer.seen.state.term == head->term)
		notice->position.lsn = database->observer.seen.state.lsn;
}

static void
prefer_head(struct region_state *state, struct moment now)
{
	const struct regions_side *side = other_side(state);

	if (moment_between_ms(state->failed_at, now) < FAILED_MS)
		return;
	for (unsigned i = 0; i < side->nhosts; i++)
		if (strcmp(side->hosts[i], state->other.head_host) == 0)
			state->host = i;
}

/*
 * If the notice was read from the other region's primary or leader, takes that
 * server's own WAL position, which is newer than the one in the notice. The
 * server's position is not signed, so if the notice was verified, it is used
 * only to compute the lag.
 */
static void
update_position(struct database *database, const struct server_state *server)
{
	struct region_state *state = &database->region;
	struct region_notice *other = &state->other;
	bool other_leads = other->region.stance == REGION_LEADS;
	struct position position = other->position;

	if (strcmp(read_host(state), other->head_host) == 0 &&
	    server->lsn.bytes != 0 &&
	    other_leads == (server->role == ROLE_PRIMARY)) {
		position.lsn = server->lsn;
		if (!other_leads)
			position.term = server->term;
		else if (!region_state_leads(database))
			region_lag_on_primary(
			    &state->lag, &position, state->asked_at);
	}
	if (state->trust.last != REGION_PROOF_GOOD)
		other->position = position;
	if (other->region.stance == REGION_FOLLOWS &&
	    region_state_leads(database))
		region_lag_on_leader(&state->lag, &position);
}

static void
raise_alarm(const struct database *database, struct region_alarm *alarm,
    const struct why *why, struct moment now)
{
	if (moment_left_ms(alarm->until, now) == 0)
		log_warning("%s: %s", database->name, why->text);
	alarm->why = *why;
	alarm->until = moment_after(now, ALARM_MS);
}

/*
 * Stores a notice (status message) of the other region. Returns false if its
 * turn, which counts the changes of the leading region, is implausibly far
 * ahead, so that the next host must be tried.
 */
static bool
accept_notice(struct database *database, const struct region_notice *notice,
    const struct server_state *server, struct moment now)
{
	struct region_state *state = &database->region;
	struct region_facts facts;
	struct why why;

	if (notice->is_leaving && !state->other.is_leaving)
		state->hurry_until = moment_after(now, HURRY_MS);
	state->other = *notice;
	if (notice->capacity_mb != 0)
		state->other_capacity_mb = notice->capacity_mb;
	state->received_at = now;
	state->read_at = state->asked_at;
	/*
	 * A signature only proves that the notice was written after this keeper
	 * issued the nonce in it, so date the read by that nonce.
	 */
	if (state->trust.last == REGION_PROOF_GOOD)
		state->read_at = moment_earlier(state->read_at,
		    moment_after(
			state->trust.questions.answered, REGION_NOTICE_MS));
	state->read_problem.text[0] = '\0';
	facts = region_state_facts(database, now);
	if (!decide_region_is_far_ahead(&facts) ||
	    view_record(&database->view) == NULL) {
		update_position(database, server);
		prefer_head(state, now);
		return true;
	}
	why_set(&why,
	    "%s of the region %s names the turn %llu, far ahead of this region's turn %llu: it is not recorded",
	    read_host(state), notice->name,
	    (unsigned long long)facts.other.turn,
	    (unsigned long long)facts.own.turn);
	raise_alarm(database, &state->far_turn, &why, now);
	return false;
}

/*
 * Returns how long the notices have been stale. A pause of the reading restarts
 * that time, because the other region got no new nonce meanwhile.
 */
static int64_t
count_stale(
    struct region_state *state, enum region_proof proof, struct moment now)
{
	if (!moment_is_recent(state->judged_at, READ_MS + POST_MS, now))
		state->stale_since = MOMENT_UNSET;
	state->judged_at = now;
	return moment_lasted_ms(
	    &state->stale_since, proof == REGION_PROOF_STALE, now);
}

/* Checks the notice's signature, and accepts the notice if it may be trusted.
 * Returns false if the next host must be tried. */
static bool
judge_notice(struct database *database, const struct db_worker_answer *answer,
    const struct region_notice *notice, struct moment now)
{
	static const char *const problems[] = {
		[REGION_PROOF_UNSIGNED] = "is not signed",
		[REGION_PROOF_UNCHECKED] = "cannot be verified without a key",
		[REGION_PROOF_OTHER_KEY] = "is signed with a different key",
		[REGION_PROOF_STALE] = "is not proven to be recent",
	};
	struct region_state *state = &database->region;
	const char *host = read_host(state);
	enum region_proof proof =
	    region_trust_judge(database, answer->notice, notice, host, now);
	int64_t stale_ms = count_stale(state, proof, now);
	bool is_refused = proof != REGION_PROOF_GOOD &&
			  decide_region_trust_requires(database, now);
	bool may_wait = proof == REGION_PROOF_STALE && stale_ms < STALE_MS;

	if ((is_refused && !may_wait) || proof == REGION_PROOF_OTHER_KEY)
		why_set(&state->read_problem,
		    "the notice of %s in the region %s %s%s", host,
		    notice->name, problems[proof],
		    is_refused ? ", and is refused" : "");
	if ((is_refused && !may_wait && proof != REGION_PROOF_UNCHECKED) ||
	    proof == REGION_PROOF_OTHER_KEY)
		raise_alarm(
		    database, &state->refusal, &state->read_problem, now);
	if (!is_refused)
		return accept_notice(
		    database, notice, &answer->seen.state, now);
	if (notice->region.stance == REGION_LEADS && notice->head[0] != '\0')
		state->rival_at = now;
	return may_wait;
}

static void
try_next_host(struct database *database, struct moment now)
{
	struct region_state *state = &database->region;

	state->stale_since = MOMENT_UNSET;
	if (state->reads_guests) {
		state->reads_guests = false;
		return;
	}
	state->failed_at = now;
	state->host = (state->host + 1) % other_side(state)->nhosts;
	state->has_tried_all |= state->host == 0;
	state->reads_guests = state->host == 0 && is_unconfirmed(database);
}

static bool
is_guest(const struct database *database, struct moment now)
{
	struct region_facts facts = region_state_facts(database, now);

	return !observer_sees(database) && facts.is_reporting &&
	       facts.other_is_unconfirmed && !database->region.reads_guests;
}

static void
on_read(struct database *database, const struct db_worker_answer *answer,
    struct moment now)
{
	struct region_state *state = &database->region;
	const struct regions_side *side = other_side(state);
	const char *host = read_host(state);
	struct region_notice notice;

	if (answer->outcome != DB_WORKER_DONE) {
		if (!state->reads_guests)
			why_set(&state->read_problem, "%s: %.400s", host,
			    answer->why.text);
	} else if (!region_notice_get(answer->notice, &notice)) {
		why_set(&state->read_problem,
		    "%s: its notice is not understood", host);
	} else if (strcmp(notice.name, side->name) != 0) {
		why_set(&state->read_problem,
		    "%s belongs to the region %s: the parameter regions differs there",
		    host, notice.name);
	} else if (judge_notice(database, answer, &notice, now)) {
		/*
		 * A keeper that posts on the other region's server (a guest)
		 * must post again after each read, because the notice is
		 * visible only as the last statement of its session.
		 */
		state->must_post |= is_guest(database, now);
		return;
	}
	try_next_host(database, now);
}

/*
 * Posts the notice that describes this region to the other one. Does nothing
 * without a majority of the keepers (an active view), because the record may be
 * outdated then.
 */
static void
post_notice(struct database *database, struct moment now)
{
	struct region_state *state = &database->region;
	struct db_worker_request request = { .operation = DB_WORKER_REGION_POST,
		.deadline = moment_after(now, POST_MS),
		.port = state->port,
		.question = state->trust.key.state == REGION_KEY_GOOD };
	const char *host = state->own_host;
	struct region_notice notice;

	state->must_post = false;
	if (view_record(&database->view) == NULL)
		return;
	if (is_guest(database, now))
		host = strcpy(request.host, read_host(state));
	else if (!observer_sees(database))
		return;
	make_notice(database, now, &notice);
	region_trust_put(database, &notice, host, now, request.names);
	(void)database->keeper->io->db_worker_send(
	    &state->worker, &request, now);
}

static void
on_post(struct region_state *state, const struct db_worker_answer *answer)
{
	struct region_answers *answers = &state->trust.answers;
	unsigned nbefore = answers->n;

	if (answer->outcome != DB_WORKER_DONE)
		return;
	region_notice_get_answers(
	    answer->notice, other_side(state)->nhosts, answers);
	/*
	 * Post again at once if a keeper of the other region has newly sent a
	 * nonce, because it waits for a notice that includes it.
	 */
	state->must_post = answers->n > nbefore;
}

static void
on_admit(struct database *database, const struct db_worker_answer *answer)
{
	struct region_state *state = &database->region;
	const char *problem =
	    answer->outcome == DB_WORKER_DONE ? "" : answer->why.text;

	if (problem[0] != '\0' &&
	    strcmp(problem, state->settings_problem.text) != 0)
		log_warning("%s: %s", database->name, problem);
	why_set(&state->settings_problem, "%s", problem);
	TEXT_FORMAT(state->withheld, "%.*s", REGIONS_HOST_MAX - 1,
	    answer->outcome == DB_WORKER_DONE ? answer->why.text : "");
	if (answer->seen.ha_host[0] != '\0' && !answer->is_unattached)
		state->trust.is_unattached = false;
	if (state->side >= 0)
		return;
	if (answer->is_unattached && region_state_leads(database)) {
		state->trust.is_unattached = true;
		/* Store at once that signatures are required. */
		state->trust.key.read_at = MOMENT_UNSET;
	}
	strcpy(state->own_host, answer->seen.ha_host);
	state->side = regions_find(&state->regions, answer->seen.ha_host);
	state->port = answer->seen.ha_port;
}

static void
receive_answers(void *context)
{
	struct database *database = context;
	struct region_state *state = &database->region;
	const struct db_worker_answer *answer;
	struct moment now = keeper_now(database->keeper);

	while ((answer = database->keeper->io->db_worker_receive(
		    &state->worker, now)) != NULL)
		if (answer->operation == DB_WORKER_REGION_ADMIT)
			on_admit(database, answer);
		else if (answer->operation == DB_WORKER_REGION_POST &&
			 state->side >= 0)
			on_post(state, answer);
		else if (answer->operation == DB_WORKER_REGION_READ &&
			 state->side >= 0)
			on_read(database, answer, now);
	if (state->must_post && state->side >= 0 &&
	    !db_worker_is_busy_with(&state->worker, DB_WORKER_REGION_READ))
		post_notice(database, now);
}

void
region_link_stop(struct database *database)
{
	struct region_state *state = &database->region;

	if (state->has_worker) {
		database->keeper->io->loop_unwatch(
		    db_worker_fd(&state->worker));
		database->keeper->io->db_worker_stop(&state->worker);
	}
	region_trust_forget(database);
	state->has_worker = state->has_tried_all = state->reads_guests = false;
	state->side = -1;
	state->host = state->other_capacity_mb = 0;
	state->withheld[0] = '\0';
	state->received_at = state->admitted_at = MOMENT_UNSET;
	state->stale_since = MOMENT_UNSET;
}

static bool
start_link(struct database *database, struct moment now)
{
	const struct keeper_io *io = database->keeper->io;
	struct region_state *state = &database->region;

	strcpy(state->text, database->registration.regions);
	if (!regions_parse(
		state->text, &state->regions, &state->settings_problem) ||
	    !io->db_worker_start(&state->worker,
		&database->observer.worker.instance,
		database->registration.node, now, &state->settings_problem))
		return false;
	state->has_worker = io->loop_watch(
	    db_worker_fd(&state->worker), receive_answers, database);
	if (!state->has_worker)
		io->db_worker_stop(&state->worker);
	return state->has_worker;
}

static void
admit_hosts(struct database *database, struct moment now)
{
	struct region_state *state = &database->region;
	struct db_worker_request request = { .operation =
						 DB_WORKER_REGION_ADMIT,
		.deadline = moment_after(now, ADMIT_MS),
		.adds_nodes =
		    observer_sees(database) && database->registration.full,
		.withholds = decide_region_trust_admits(database) != NULL,
		.lacks_rules =
		    access_proof_of_node(database) != ACCESS_PROOF_FULL };

	strcpy(request.names, state->text);
	if (database->keeper->io->db_worker_send(
		&state->worker, &request, now) == 0)
		return;
	state->admitted_at = now;
	state->withholds = request.withholds;
}

static void
exchange_notices(struct database *database, struct moment now)
{
	struct region_state *state = &database->region;
	struct db_worker_request request = { .operation = DB_WORKER_REGION_READ,
		.deadline = moment_after(now, READ_MS),
		.port = state->port,
		.question = region_trust_question(database, now) };

	if (observer_sees(database))
		post_notice(database, now);
	state->reads_guests &= is_unconfirmed(database);
	if (!state->reads_guests)
		strcpy(request.host, read_host(state));
	(void)database->keeper->io->db_worker_send(
	    &state->worker, &request, now);
	state->asked_at = now;
}

void
region_link_tick(struct database *database, struct moment now)
{
	struct region_state *state = &database->region;
	bool is_wanted =
	    region_state_is_on(database) && database->observer.has_worker;

	if (!is_wanted || !state->has_worker ||
	    strcmp(state->text, database->registration.regions) != 0 ||
	    !db_worker_reuse(&state->worker,
		&database->observer.worker.instance,
		database->registration.node)) {
		region_link_stop(database);
		if (!is_wanted || !start_link(database, now))
			return;
	}
	if (!region_trust_tick(database, now))
		return;
	if (moment_left_ms(db_worker_due(&state->worker, now), now) == 0)
		receive_answers(database);
	if (db_worker_is_busy_with(&state->worker, DB_WORKER_REGION_ADMIT) ||
	    db_worker_is_busy_with(&state->worker, DB_WORKER_REGION_READ))
		return;
	if (!moment_is_recent(state->admitted_at, ADMIT_MS, now) ||
	    (state->withholds && decide_region_trust_admits(database) == NULL))
		admit_hosts(database, now);
	if (state->side >= 0 &&
	    moment_between_ms(state->asked_at, now) >=
		(region_state_is_busy(database) ? HURRIED_MS : INTERVAL_MS))
		exchange_notices(database, now);
}

static bool
has_arrived(const struct region_lag *lag, const struct position *position)
{
	return lag->arrived.term >= position->term &&
	       lsn_cmp(lag->arrived.lsn, position->lsn) >= 0;
}

static void
drop_arrived(struct region_lag *lag)
{
	unsigned n = lag->n;

	while (n > 0 && !has_arrived(lag, &lag->samples[n - 1].position))
		n--;
	if (n == 0)
		return;
	lag->complete_at = lag->samples[n - 1].at;
	lag->n -= n;
	memmove(
	    lag->samples, lag->samples + n, lag->n * sizeof(lag->samples[0]));
}

void
region_lag_on_primary(
    struct region_lag *lag, const struct position *position, struct moment at)
{
	if (position->lsn.bytes == 0 || at.ms <= lag->seen_at.ms)
		return;
	/* The array is full: drop every second sample, which makes a long lag
	 * less precise. */
	if (lag->n == REGION_LAG_SAMPLES) {
		lag->n /= 2;
		for (unsigned i = 1; i < lag->n; i++)
			lag->samples[i] = lag->samples[(size_t)i * 2];
	}
	lag->seen = lag->samples[lag->n].position = *position;
	lag->seen_at = lag->samples[lag->n++].at = at;
	drop_arrived(lag);
}

void
region_lag_on_leader(struct region_lag *lag, const struct position *position)
{
	if (position->lsn.bytes == 0)
		return;
	/*
	 * The position has gone back: a new leader has less WAL than the last
	 * one.
	 */
	if (lsn_cmp(position->lsn, lag->arrived.lsn) < 0)
		lag->complete_at = MOMENT_UNSET;
	lag->arrived = *position;
	drop_arrived(lag);
}

int64_t
region_lag_bytes(const struct region_lag *lag)
{
	if (!moment_is_set(lag->seen_at) || lag->arrived.lsn.bytes == 0)
		return -1;
	return lsn_cmp(lag->seen.lsn, lag->arrived.lsn) > 0
		   ? (int64_t)(lag->seen.lsn.bytes - lag->arrived.lsn.bytes)
		   : 0;
}

int64_t
region_lag_ms(const struct region_lag *lag, struct moment now)
{
	if (moment_is_set(lag->complete_at))
		return moment_between_ms(lag->complete_at, now);
	return -1;
}
