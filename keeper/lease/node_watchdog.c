/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/node_watchdog.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "fencing/decide_watchdog.h"
#include "fencing/lease.h"
#include "fencing/watchdog.h"
#include "fencing/watchdog_survey.h"
#include "gauss/files/small_file.h"
#include "keeper/databases.h"
#include "keeper/lease/addresses.h"
#include "keeper/record/pause.h"
#include "lib/log.h"
#include "lib/notify.h"
#include "lib/own_files.h"

/* Name of the file and of systemd's file descriptor. */
#define NAME       "watchdog"
#define FEED_MS    100
#define EDGE_MS    20    /* a timer may be late by so much */
#define REOPEN_MS  200   /* the previous owner may need time to exit */
#define INHERIT_MS 15000 /* time until all monitors have run */

static struct {
	const char *directory;
	const struct lease *lease;
	struct watchdog device;
	bool is_virtual; /* the node is a virtual machine */
	struct moment started;
	bool is_inherited; /* the previous keeper had armed it */
	/* The device is running but closed. The keeper tries to open it again
	 * until reopened_until. */
	bool is_to_reopen;
	struct moment reopened_until;
	struct moment tried_at, fed_at;
	bool is_tried, has_failed;
	char tried[WATCHDOG_PATH_MAX]; /* watchdog_device at that time */
	struct why failure;            /* why the last attempt failed */
	enum watchdog_verdict verdict;
} us = { .device = { .fd = -1 } };

/* Stores the path for the next keeper process. */

static void
store_path(const char *path)
{
	if (own_file_replace(us.directory, NAME, path, strlen(path)) != 0)
		log_warning(
		    "cannot store that the watchdog %s is running: a restarted keeper will not know it",
		    path);
}

static bool
load_path(char path[WATCHDOG_PATH_MAX])
{
	return small_file_read(us.directory, NAME, path, WATCHDOG_PATH_MAX) >
		   0 &&
	       path[0] == '/';
}

static void
remove_path(void)
{
	(void)small_file_remove(us.directory, NAME);
}

/* Returns true if the database is configured with lease=watchdog. */
static bool
wants_watchdog(const struct database *database)
{
	return database->is_registered &&
	       database->registration.watchdog[0] != '\0';
}

/* The watchdog is not needed while a pause lets the database continue without a
 * lease. */
static bool
is_guarded(const struct database *database)
{
	return wants_watchdog(database) &&
	       !pause_frees_leases(view_last_record(&database->view));
}

/* Returns this node's watchdog_device, or "" if there is none. If the
 * databases' settings differ, the first one is used. */
static const char *
device_of_node(void)
{
	const struct database *database;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (wants_watchdog(database))
			return database->registration.watchdog;
	return "";
}

/*
 * True while the keeper has a watchdog from the previous keeper, but no
 * database yet. A keeper of another version may have stored only the watchdog.
 */
static bool
waits_for_databases(struct moment now)
{
	const struct database *database;

	if (!us.is_inherited ||
	    moment_between_ms(us.started, now) >= INHERIT_MS)
		return false;
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (database->is_registered || database->was_revoked)
			return false;
	return true;
}

static void
gather_databases(struct watchdog_facts *facts)
{
	const struct database *database;

	facts->is_harmless = true;
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++) {
		if (!is_guarded(database))
			continue;
		facts->is_wanted = true;
		facts->is_needed |= leased_database_needs_lease(database);
		facts->is_harmless &= leased_database_is_harmless(database);
	}
	if (facts->is_wanted && addresses_any()) {
		facts->is_needed = true;
		facts->is_harmless = false;
	}
}

/* The time from a feed to the reset by the open device. */
static unsigned
reset_s(void)
{
	return decide_watchdog_trust_reset_s(
	    &us.device.traits, us.device.traits.timeout_s);
}

static bool
is_trusted(unsigned limit_s, struct why *ret_why)
{
	return decide_watchdog_trust(&us.device.traits, us.is_virtual, limit_s,
		   ret_why) == TRUST_GIVEN;
}

/* Returns true if the setting watchdog_device allows the open device. One that
 * was inherited without its path is replaced. */
static bool
is_allowed(const char *setting)
{
	const char *path = us.device.traits.path;

	return strcmp(setting, path) == 0 ||
	       (strcmp(setting, WATCHDOG_DEFAULT) == 0 && path[0] == '/');
}

static struct watchdog_facts
gather_facts(struct moment now)
{
	const struct lease *lease = us.lease;
	const struct watchdog *device = &us.device;
	const char *path = device_of_node();
	struct watchdog_facts facts = {
		.path = device->fd >= 0 ? device->traits.path : path,
		.left_ms = moment_left_ms(lease_expires(lease), now),
		.limit_ms = (int64_t)lease->times.limit_s * 1000,
		.is_tried = us.is_tried && strcmp(us.tried, path) == 0,
		.tried_ms = moment_between_ms(us.tried_at, now),
		.is_open = device->fd >= 0,
		.timeout_ms = (int64_t)reset_s() * 1000,
		.is_distrusted = !is_trusted(UINT_MAX, NULL),
		.is_unstoppable = device->is_unstoppable,
	};

	facts.has_failed = us.has_failed && facts.is_tried;
	gather_databases(&facts);
	if (facts.is_open && waits_for_databases(now)) {
		facts.is_wanted = facts.is_needed = true;
		facts.is_harmless = false;
	} else if (facts.is_open && !is_allowed(path)) {
		facts.is_wanted = false;
	}
	/* The lease time is unknown before corosync is connected. Until then,
	 * keep the previous keeper's timeout. */
	if (facts.limit_ms == 0 && lease->times.lease_ms == 0 && facts.is_open)
		facts.limit_ms = facts.timeout_ms;
	if (lease->times.tolerance_s != 0)
		facts.limit_ms = decide_watchdog_limit_ms(&facts);
	return facts;
}

static void
note_try(struct moment now)
{
	us.is_tried = true;
	us.tried_at = us.fed_at = now;
	snprintf(us.tried, sizeof(us.tried), "%s", device_of_node());
}

static void
note_failure(const struct why *why, struct moment now)
{
	if (!us.has_failed || strcmp(why->text, us.failure.text) != 0)
		log_error("%s", why->text);
	us.has_failed = true;
	us.failure = *why;
	note_try(now);
}

static void
stop_device(void)
{
	struct why why;

	if (!watchdog_stop(&us.device, &why)) {
		log_warning(
		    "%s: the keeper feeds it as long as it runs", why.text);
		return;
	}
	notify_drop_fd(NAME);
	remove_path();
}

static void
set_timeout(unsigned limit_s)
{
	const struct watchdog_traits *traits = &us.device.traits;

	watchdog_set(&us.device,
	    decide_watchdog_trust_timeout_s(traits, us.lease->times.reset_s));
	/* A device that refuses the wanted timeout may accept a longer one. */
	if (reset_s() > limit_s && us.lease->times.reset_s < limit_s)
		watchdog_set(&us.device,
		    decide_watchdog_trust_timeout_s(traits, limit_s));
}

/* Opens a device and judges it by what it reports. An unsuitable one is stopped
 * again, if the kernel allows that. */
static bool
try_device(
    const struct watchdog_traits *traits, unsigned limit_s, struct why *why)
{
	store_path(traits->path);
	if (!watchdog_open(&us.device, traits, why)) {
		remove_path();
		return false;
	}
	set_timeout(limit_s);
	(void)notify_store_fd(us.device.fd, NAME);
	/* IPMI's timer starts only with the first feed. */
	if (is_trusted(limit_s, why) && watchdog_feed(&us.device, why))
		return true;
	stop_device();
	return false;
}

/* Arms the best device that works. The choice is made each time, because
 * devices and their users come and go. */
static void
arm_device(const struct watchdog_facts *facts, struct moment now)
{
	unsigned limit_s = (unsigned)(facts->limit_ms / 1000);
	unsigned order[WATCHDOG_DEVICES_MAX], n;
	struct watchdog_survey survey;
	struct why problems, why;

	note_try(now);
	watchdog_survey("", facts->path, us.is_virtual, &survey);
	survey.tolerance_s = us.lease->times.tolerance_s;
	n = decide_watchdog_trust_order(
	    &survey, us.lease->times.reset_s, limit_s, order, &problems);
	for (unsigned i = 0; i < n && us.device.fd < 0; i++) {
		if (!try_device(&survey.devices[order[i]], limit_s, &why)) {
			decide_watchdog_trust_append(&problems, why.text);
			continue;
		}
		us.has_failed = false;
		if (problems.text[0] != '\0')
			log_info("%s", problems.text);
		log_info(
		    "the watchdog %s (%s) runs: it resets this node when its keeper is silent for %u s",
		    us.device.traits.path, us.device.traits.identity,
		    reset_s());
		return;
	}
	note_failure(&problems, now);
}

static void
begin_to_reopen(struct moment now)
{
	us.is_to_reopen = true;
	us.reopened_until = moment_after(now, INHERIT_MS);
}

/* Time until the last feed, unless the lease is renewed. */
static int64_t
last_feed_ms(const struct watchdog_facts *facts)
{
	return facts->left_ms - facts->timeout_ms;
}

static bool
is_last(const struct watchdog_facts *facts)
{
	int64_t ms = last_feed_ms(facts);

	return ms >= 0 && ms <= EDGE_MS;
}

/* Uses a longer timeout if leases have become longer. */
static void
lengthen_timeout(const struct watchdog_facts *facts)
{
	unsigned timeout_s = decide_watchdog_trust_timeout_s(
	    &us.device.traits, us.lease->times.reset_s);

	if (timeout_s > us.device.set_s &&
	    (facts->is_harmless || facts->left_ms >= facts->limit_ms))
		watchdog_set(&us.device, timeout_s);
}

/* Follows a lower tolerance. Otherwise the device would be stopped as too slow,
 * and the node would be unguarded until it is armed again. */
static void
shorten_timeout(struct moment now)
{
	const struct lease_times *times = &us.lease->times;

	if (us.device.fd >= 0 && !us.has_failed && times->tolerance_s != 0 &&
	    (int64_t)reset_s() * 1000 > gather_facts(now).limit_ms)
		set_timeout(times->limit_s);
}

/* A device that cannot be stopped cannot be exchanged either. If it has become
 * unsuitable, only another timeout can help. */
static void
refit(const struct watchdog_facts *facts, struct moment now)
{
	unsigned limit_s = (unsigned)(facts->limit_ms / 1000);
	struct why why;

	if (!facts->is_unstoppable || us.has_failed || limit_s == 0 ||
	    decide_watchdog_is_armed(facts))
		return;
	set_timeout(limit_s);
	if (is_trusted(limit_s, &why))
		return;
	decide_watchdog_trust_append(&why,
	    "it cannot be stopped (nowayout), so another device is used only after a reboot");
	note_failure(&why, now);
}

static void
feed_device(const struct watchdog_facts *facts, struct moment now)
{
	struct why why;

	if (moment_between_ms(us.fed_at, now) < FEED_MS && !is_last(facts))
		return;
	us.fed_at = now;
	refit(facts, now);
	lengthen_timeout(facts);
	if (watchdog_feed(&us.device, &why))
		return;
	watchdog_leave(&us.device);
	notify_drop_fd(NAME);
	note_failure(&why, now);
	begin_to_reopen(now);
}

static void
log_verdict(const struct watchdog_facts *facts, enum watchdog_verdict verdict)
{
	struct why why;

	if (verdict == us.verdict)
		return;
	decide_watchdog_why(facts, verdict, &why);
	if (verdict == WATCHDOG_STARVE)
		log_warning("%s", why.text);
	else if (verdict == WATCHDOG_STOP || us.verdict == WATCHDOG_STARVE)
		log_info("%s", why.text);
	us.verdict = verdict;
}

/* Opens a watchdog again that runs but was closed. Databases are still guarded
 * by it. */
static void
reopen_device(struct moment now)
{
	char path[WATCHDOG_PATH_MAX];
	struct watchdog_traits traits;
	struct why why;

	if (!us.is_to_reopen || moment_between_ms(us.tried_at, now) < REOPEN_MS)
		return;
	us.tried_at = now;
	if (load_path(path) && watchdog_survey_device("", path, &traits) &&
	    watchdog_open(&us.device, &traits, &why)) {
		us.is_to_reopen = us.has_failed = false;
		note_try(now);
		(void)notify_store_fd(us.device.fd, NAME);
		log_info("the running watchdog %s was opened again", path);
	} else if (moment_left_ms(us.reopened_until, now) == 0) {
		us.is_to_reopen = false;
		remove_path();
	}
}

static enum watchdog_verdict
apply_verdict(struct moment now)
{
	struct watchdog_facts facts = gather_facts(now);
	enum watchdog_verdict verdict = decide_watchdog(&facts);

	log_verdict(&facts, verdict);
	switch (verdict) {
	case WATCHDOG_REST:
	case WATCHDOG_STARVE:
		break;
	case WATCHDOG_ARM:
		arm_device(&facts, now);
		break;
	case WATCHDOG_FEED:
		feed_device(&facts, now);
		break;
	case WATCHDOG_STOP:
		/* Test the replacement of an unsuitable device. */
		if (!decide_watchdog_is_armed(&facts))
			us.is_tried = false;
		stop_device();
		break;
	}
	return verdict;
}

/* Carries out the verdict on the watchdog. A device that was stopped as
 * unsuitable is replaced at once, and one that was opened only as a test is
 * stopped at once. */
void
node_watchdog_tick(struct moment now)
{
	enum watchdog_verdict verdict;

	reopen_device(now);
	if (us.is_to_reopen)
		return;
	shorten_timeout(now);
	verdict = apply_verdict(now);
	if (verdict == WATCHDOG_STOP)
		verdict = apply_verdict(now);
	if (verdict == WATCHDOG_ARM)
		(void)apply_verdict(now);
}

int64_t
node_watchdog_last_feed_ms(struct moment now)
{
	struct watchdog_facts facts = gather_facts(now);
	int64_t left_ms = last_feed_ms(&facts) - EDGE_MS / 2;

	return facts.is_open && left_ms > 0 ? left_ms : 0;
}

void
node_watchdog_init(
    const char *directory, const struct lease *lease, struct moment now)
{
	char path[WATCHDOG_PATH_MAX];
	int fd = notify_stored_fd(NAME);
	struct watchdog_traits traits = { .path = "?" };
	bool has_path;
	struct why why;

	memset(&us, 0, sizeof(us));
	us.device.fd = -1;
	us.directory = directory;
	us.lease = lease;
	us.started = now;
	us.is_virtual = watchdog_survey_is_virtual("");
	has_path = load_path(path);
	if (has_path)
		(void)watchdog_survey_device("", path, &traits);
	us.is_inherited = has_path || fd >= 0;
	if (fd >= 0 && watchdog_adopt(&us.device, fd, &traits, &why)) {
		note_try(now);
		log_info("the watchdog %s was handed over by the former keeper",
		    us.device.traits.path);
	} else {
		if (fd >= 0)
			notify_drop_fd(NAME);
		if (has_path)
			begin_to_reopen(now);
	}
}

void
node_watchdog_done(struct moment now)
{
	struct watchdog_facts facts = gather_facts(now);

	if (!facts.is_open)
		return;
	if (!facts.is_wanted || facts.is_harmless)
		stop_device();
	if (us.device.fd < 0)
		return;
	/* Feed it once more, because the next keeper needs time to start. */
	us.fed_at = (struct moment){ 0 };
	if (decide_watchdog(&facts) == WATCHDOG_FEED)
		feed_device(&facts, now);
	if (us.device.fd >= 0)
		log_warning(
		    "the keeper exits while the watchdog %s is running: the node is reset unless a keeper starts within %u s",
		    us.device.traits.path, reset_s());
}

static bool
is_armed(struct moment now)
{
	struct watchdog_facts facts = gather_facts(now);

	return facts.is_wanted && decide_watchdog_is_armed(&facts);
}

/* Returns false if no problem is known. */
static bool
find_problem(const struct database *database, struct why *ret_why)
{
	const char *path = device_of_node();
	int64_t lease_ms = us.lease->times.lease_ms;

	if (strcmp(path, database->registration.watchdog) != 0)
		why_set(ret_why,
		    "watchdog_device is %s, and another database on this node has %s: a node has one",
		    database->registration.watchdog, path);
	else if (lease_ms != 0 && us.lease->times.limit_s == 0)
		why_set(ret_why,
		    "a lease of %.1f s, as corosync is configured, is too short for a watchdog",
		    (double)lease_ms / 1000);
	else if (us.has_failed && strcmp(us.tried, path) == 0)
		*ret_why = us.failure;
	else
		return false;
	return true;
}

enum watchdog_state
node_watchdog_state(const struct database *database, struct why *ret_why)
{
	why_set(ret_why, "%s", "");
	if (!wants_watchdog(database))
		return WATCHDOG_SOFT;
	if (find_problem(database, ret_why))
		return WATCHDOG_MISSING;
	return is_armed(moment_now()) ? WATCHDOG_ARMED : WATCHDOG_RESTS;
}

/* If the watchdog has failed, the result is true, so that a running primary
 * keeps its address. */
bool
node_watchdog_may_serve(struct moment now)
{
	struct watchdog_facts facts = gather_facts(now);

	return us.has_failed || decide_watchdog_may_serve(&facts);
}

bool
node_watchdog_needs_lease(void)
{
	struct watchdog_facts facts = { .is_open = us.device.fd >= 0 };

	gather_databases(&facts);
	return facts.is_open && facts.is_wanted && !facts.is_harmless;
}

/* Arms the watchdog at once, so that a failover does not wait for the next
 * interval. */
bool
node_watchdog_make_ready(const struct database *database, struct why *ret_why)
{
	if (node_watchdog_state(database, ret_why) == WATCHDOG_RESTS)
		node_watchdog_tick(moment_now());
	switch (node_watchdog_state(database, ret_why)) {
	case WATCHDOG_SOFT:
	case WATCHDOG_ARMED:
		return true;
	case WATCHDOG_RESTS:
		why_set(ret_why, "waiting until the watchdog %s runs",
		    database->registration.watchdog);
		break;
	case WATCHDOG_MISSING:
	case WATCHDOG_UNKNOWN:
		break;
	}
	return false;
}
