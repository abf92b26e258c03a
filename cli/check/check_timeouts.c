/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_timeouts.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "cli/check/check_facts.h"
#include "cli/items.h"
#include "cli/tool.h"
#include "gauss/instance.h"
#include "gauss/settings/conf_file.h"
#include "lib/text.h"
#include "ocf/xpath.h"

/* Parses a duration of Pacemaker or openGauss.  unit_ms applies to a plain
 * number.  Returns 0 if the text is not understood. */
static int64_t
parse_ms(const char *text, int64_t unit_ms)
{
	static const struct {
		const char *names;
		int64_t ms;
	} units[] = { { "ms msec", 1 }, { "s sec", 1000 }, { "m min", 60000 },
		{ "h hr", 3600000 } };
	char *unit;
	/* Pacemaker also accepts ISO 8601, such as PT20S. */
	long long number =
	    strtoll(strncmp(text, "PT", 2) == 0 ? text + 2 : text, &unit, 10);

	unit += strspn(unit, " ");
	if (number < 0 || number > INT32_MAX)
		return 0;
	for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
		if (items_have(units[i].names, unit))
			return number * units[i].ms;
	return unit[0] == '\0' ? number * unit_ms : 0;
}

/* Appends a timeout to the list. value is "" if the timeout is not set. */
static void
add(struct timeouts *timeouts, enum timeout_kind kind, const char *resource,
    const char *name, const char *value)
{
	struct timeout *timeout = &timeouts->list[timeouts->n];

	if (timeouts->n == TIMEOUTS_MAX)
		return;
	timeouts->n++;
	timeout->kind = kind;
	TEXT_COPY(timeout->resource, resource);
	TEXT_COPY(timeout->name, name);
	timeout->ms =
	    value[0] == '\0'
		? (int64_t)decide_timeouts_default_s(kind) * 1000
		: parse_ms(value, kind >= TIMEOUT_WAL_SENDER ? 1 : 1000);
}

static enum timeout_kind
kind_of(const struct xpath_element *primitive, const char *action)
{
	if (strcmp(action, "promote") == 0)
		return TIMEOUT_PROMOTION;
	if (xpath_has(primitive, "type", "vip") && strcmp(action, "start") == 0)
		return TIMEOUT_ADDRESS_START;
	if (xpath_has(primitive, "type", "opengauss") &&
	    items_have("start stop demote", action))
		return TIMEOUT_SLOW_OPERATION;
	return TIMEOUT_OPERATION;
}

/*
 * Adds the timeouts of a fence_gaussha resource. Pacemaker's timeouts must
 * always be longer than the fence agent's own, so they are listed first and
 * therefore raised first.
 */
static void
add_fencing(const struct xpath_element *primitive, const char *resource,
    const char *fallback, struct timeouts *timeouts)
{
	static const char *const names[] = { "pcmk_reboot_timeout",
		"pcmk_off_timeout", "timeout" };

	for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
		bool is_own = strcmp(names[i], "timeout") == 0;
		const char *value = xpath_pair(primitive, "instance_attributes",
		    names[i], is_own ? "" : fallback);

		add(timeouts, is_own ? TIMEOUT_PROOF : TIMEOUT_FENCING,
		    resource, names[i], value);
	}
}

/* "operation" and "fencing" are the cluster's default timeouts. */
static void
add_primitive(const struct xpath_element *primitive, const char *operation,
    const char *fencing, struct timeouts *timeouts)
{
	const char *resource = xpath_attribute(primitive, "id");

	if (xpath_has(primitive, "type", "fence_gaussha")) {
		add_fencing(primitive, resource, fencing, timeouts);
		if (xpath_exists(primitive,
			"*/nvpair[@name='mode' and @value='gate']") &&
		    !xpath_exists(
			primitive, "*/nvpair[@name='pcmk_off_timeout']"))
			TEXT_COPY(timeouts->slow_gate, resource);
	} else if (!xpath_has(primitive, "provider", "gaussha")) {
		return;
	}
	XPATH_EACH (op, primitive, "operations/op")
		add(timeouts, kind_of(primitive, xpath_attribute(op, "name")),
		    resource, xpath_attribute(op, "id"),
		    !xpath_has(op, "timeout", "")
			? xpath_attribute(op, "timeout")
			: xpath_pair(
			      op, "meta_attributes", "timeout", operation));
}

bool
check_parse_timeouts(
    const char *xml, size_t n, struct timeouts *timeouts, struct why *why)
{
	static const char set[] = "cluster_property_set";
	const struct xpath_element *document = xpath_read(xml, n, why);
	const struct xpath_element *config =
	    xpath_first(document, "crm_config");
	const char *operation = xpath_pair(xpath_first(document, "op_defaults"),
	    "meta_attributes", "timeout", "20s");
	/* Pacemaker 3.0.2 renamed stonith-timeout, and accepts both names. */
	const char *fencing = xpath_pair(config, set, "fencing-timeout",
	    xpath_pair(config, set, "stonith-timeout", "60s"));

	XPATH_EACH (primitive, document, CIB_PRIMITIVES)
		add_primitive(primitive, operation, fencing, timeouts);
	return xpath_close(document);
}

static void
add_database(const struct cib_database *database, struct timeouts *timeouts)
{
	struct conf_setting settings[] = { { .name = "wal_sender_timeout" },
		{ .name = "wal_receiver_timeout" } };
	struct instance instance;
	struct why why;

	if (!cib_open_instance(database, &instance, &why) ||
	    !conf_file_read(&instance, "postgresql.conf", settings, 2, &why)) {
		strcpy(timeouts->elsewhere, database->name);
		return;
	}
	add(timeouts, TIMEOUT_WAL_SENDER, database->name, settings[0].name,
	    settings[0].value);
	add(timeouts, TIMEOUT_WAL_RECEIVER, database->name, settings[1].name,
	    settings[1].value);
}

bool
check_observe_timeouts(
    const struct cib *cib, struct timeouts *ret_timeouts, struct why *why)
{
	struct cib_answer answer;

	ret_timeouts->n = 0;
	ret_timeouts->elsewhere[0] = ret_timeouts->slow_gate[0] = '\0';
	/*
	 * List openGauss's timeouts first, so that they are changed first,
	 * because that change may be refused. With mode=lite the administrator
	 * must change them.
	 */
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (!cib->databases[i].is_lite)
			add_database(&cib->databases[i], ret_timeouts);
	return cib_query("configuration", moment_in(TOOL_MS), &answer, why) &&
	       check_parse_timeouts(
		   answer.text, answer.size, ret_timeouts, why);
}

static const struct {
	unsigned default_s;
	unsigned factor, margin_s; /* minimum = factor * tolerance + margin_s */
} rules[] = {
	[TIMEOUT_OPERATION] = { 20, 1, 10 },
	[TIMEOUT_SLOW_OPERATION] = { 120, 1, 30 },
	/*
	 * These four operations may wait until another node's lease has
	 * expired.
	 */
	[TIMEOUT_ADDRESS_START] = { 20, 2, 10 },
	[TIMEOUT_PROMOTION] = { 60, 2, 30 },
	[TIMEOUT_PROOF] = { 50, 3, 10 },
	[TIMEOUT_FENCING] = { 60, 3, 20 },
	/* openGauss sends a heartbeat every second.  A receiver disconnects
	 * when it has had none for half of its timeout. */
	[TIMEOUT_WAL_SENDER] = { 6, 1, 4 },
	[TIMEOUT_WAL_RECEIVER] = { 6, 2, 2 },
};

static unsigned
least_s(enum timeout_kind kind, unsigned tolerance_s)
{
	return rules[kind].factor * tolerance_s + rules[kind].margin_s;
}

unsigned
decide_timeouts_default_s(enum timeout_kind kind)
{
	return rules[kind].default_s;
}

bool
decide_timeouts_defaults_suffice(unsigned tolerance_s)
{
	for (unsigned kind = 0; kind < G_N_ELEMENTS(rules); kind++)
		if (least_s(kind, tolerance_s) > rules[kind].default_s)
			return false;
	return true;
}

/*
 * A short timeout is not raised if the default timeouts suffice for the new
 * tolerance for stalls, because the administrator must then have lowered that
 * timeout on purpose.
 */
unsigned
decide_timeouts_goal_s(
    const struct timeout *timeout, unsigned old_s, unsigned new_s)
{
	unsigned goal_s = least_s(timeout->kind, new_s);
	unsigned given_s = least_s(timeout->kind, old_s);

	if (timeout->ms > 0 && timeout->ms < (int64_t)goal_s * 1000)
		return decide_timeouts_defaults_suffice(new_s) ? 0 : goal_s;
	if (goal_s < rules[timeout->kind].default_s)
		goal_s = rules[timeout->kind].default_s;
	return timeout->ms == (int64_t)given_s * 1000 && goal_s < given_s
		   ? goal_s
		   : 0;
}

const struct timeout *
decide_timeouts_find_short(
    const struct timeouts *timeouts, unsigned tolerance_s)
{
	for (unsigned i = 0; i < timeouts->n; i++)
		if (decide_timeouts_goal_s(
			&timeouts->list[i], tolerance_s, tolerance_s) != 0)
			return &timeouts->list[i];
	return NULL;
}

static const char subject[] = "corosync";

#define DEVICE_MS 10000 /* corosync's default */

#define REMEDY "gaussha tolerate %u --apply"

/* Returns true and names the timer in *ret_timer if one would expire during a
 * tolerated stall. */
static bool
find_short_timer(const struct check_facts *facts, unsigned tolerance_s,
    struct why *ret_timer)
{
	const struct check_corosync *corosync = &facts->corosync;
	struct tolerance_timers timers = tolerance_timers(tolerance_s);
	long ping_ms = settings_number(&corosync->settings,
	    COROSYNC_RUNTIME "interface.0.knet_ping_timeout", 0);
	const struct timeout *timeout =
	    decide_timeouts_find_short(&facts->timeouts, tolerance_s);

	if (ping_ms > 0 && ping_ms < (long)timers.ping_timeout_ms)
		why_set(ret_timer, "knet_ping_timeout");
	else if (strcmp(corosync->device, "gateway") == 0 &&
		 settings_number(&corosync->settings, "quorum.device.timeout",
		     DEVICE_MS) < (long)timers.device_timeout_ms)
		why_set(ret_timer, "the quorum device's timeout");
	else if (timeout != NULL)
		why_set(ret_timer, "%s%s of %s",
		    timeout->kind <= TIMEOUT_PROMOTION ? _("the timeout of ")
						       : "",
		    timeout->name, timeout->resource);
	else
		return false;
	return true;
}

static void
check_consistency(const struct check_facts *facts, unsigned tolerance_s,
    struct findings *findings)
{
	const struct check_corosync *corosync = &facts->corosync;
	struct why timer = { "" };
	bool differs = corosync->file_tolerance_s != tolerance_s;
	bool is_short =
	    tolerance_s != 0 && find_short_timer(facts, tolerance_s, &timer);
	const struct finding_rule checks[] = {
		{ differs, FINDING_TIMERS_DIFFER,
		    _("corosync.conf has other timers than are in effect, as after an interrupted gaussha tolerate"),
		    FORMATTED(REMEDY, corosync->file_tolerance_s != 0
					  ? corosync->file_tolerance_s
					  : tolerance_s) },
		{ !differs && is_short, FINDING_TIMEOUT_SHORT,
		    RULE_TEXT("%s is too short for stalls of %u s", timer.text,
			tolerance_s),
		    FORMATTED(REMEDY, tolerance_s) },
		{ facts->timeouts_error.text[0] != '\0',
		    FINDING_TIMEOUTS_UNKNOWN,
		    RULE_TEXT(
			"Pacemaker's timeouts were not compared with the tolerance: %s",
			facts->timeouts_error.text),
		    NULL },
		{ corosync->sbd_watchdog_s != 0 &&
			corosync->sbd_watchdog_s <= tolerance_s,
		    FINDING_SBD_BELOW_TOLERANCE,
		    RULE_TEXT(
			"SBD resets a node that stalls for %u s, although the tolerance is %u s",
			corosync->sbd_watchdog_s, tolerance_s),
		    _("in /etc/sysconfig/sbd or /etc/default/sbd: raise SBD_WATCHDOG_TIMEOUT; on every node, then stop and start the cluster") },
	};

	RULES_APPLY(checks, subject, findings);
}

void
decide_check_tolerance(
    const struct check_facts *facts, struct findings *findings)
{
	const struct check_keeper *keeper = &facts->keeper;
	const char *gate = facts->timeouts.slow_gate;
	const struct lease_times times = check_corosync_times(&facts->corosync);
	long tolerated_s =
	    (facts->corosync.token_ms + facts->corosync.consensus_ms) / 1000;
	long advised_s =
	    MIN((2 * keeper->stall_ms + 999) / 1000, TOLERANCE_MAX_S);
	const struct finding_rule tolerance[] = {
		{ times.tolerance_s != 0, RULE_PASSED,
		    RULE_TEXT("the cluster tolerates stalls of %u s",
			times.tolerance_s),
		    NULL },
		{ true, RULE_PASSED,
		    RULE_TEXT(
			"a silent primary is fenced %ld s after its last message; gaussha tolerate sets this time",
			(long)(times.wait_ms + 999) / 1000),
		    NULL },
	};
	/* With a higher tolerance, the device needs longer than the 5 s that
	 * the remedy sets. */
	const struct finding_rule fencing[] = {
		{ gate[0] != '\0' &&
			decide_timeouts_defaults_suffice((unsigned)tolerated_s),
		    FINDING_GATE_TIMEOUT,
		    _("it has no timeout of its own, so Pacemaker may wait for more than a minute before it uses a power switch"),
		    FORMATTED(
			"pcs stonith update %s pcmk_off_timeout=5", gate) },
	};
	const struct finding_rule stalls[] = {
		{ facts->watchdog.survey.is_virtual && tolerated_s > 0 &&
			tolerated_s < TOLERANCE_VIRTUAL_S,
		    FINDING_TOLERANCE_VIRTUAL,
		    RULE_TEXT(
			"this virtual machine is rebooted after a stall of about %ld s, which a snapshot or a migration can cause",
			tolerated_s),
		    RULE_TEXT(REMEDY "   # a failover then takes longer",
			(unsigned)TOLERANCE_VIRTUAL_S) },
		/* This is no warning, because a site may prefer a quick
		   failover, or may have removed the cause. */
		{ advised_s > tolerated_s, FINDING_STALL,
		    RULE_TEXT(
			"a node or the network stalled for %.1f s at %s, and a node is rebooted after about %ld s",
			(double)keeper->stall_ms / 1000, keeper->stall_time,
			tolerated_s),
		    RULE_TEXT(REMEDY "   # a failover then takes longer",
			(unsigned)advised_s) },
	};

	RULES_APPLY_FIRST(tolerance, subject, findings);
	check_consistency(facts, times.tolerance_s, findings);
	RULES_APPLY(fencing, gate, findings);
	RULES_APPLY(stalls, subject, findings);
}
