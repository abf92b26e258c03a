/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/alerts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "keeper/features/status/diagnosis.h"
#include "keeper/keeper.h"
#include "lib/account.h"
#include "lib/log.h"
#include "lib/run.h"
#include "lib/text.h"
#include "ocf/xpath.h"
#include "protocol/files.h"

#define CHECK_MS 1000
#define TOOL_MS  30000
#define AGAIN_MS 10000
/* Pacemaker's events about a failed primary may arrive this long after the
 * failover. */
#define LATE_S 30
/* After this time without a primary, its node counts as any other. */
#define DOWN_MS 120000

/* Runs the agent for one recipient as Pacemaker does: as hacluster, and with
 * the options of the alert and the recipient in its environment. */
static void
run_agent(const struct xpath_element *recipient, const struct account *user)
{
	static const char options[] =
	    "../instance_attributes/nvpair | instance_attributes/nvpair";
	const char *const argv[] = {
		xpath_attribute(xpath_first(recipient, ".."), "path"), NULL
	};
	struct run agent = { .argv = argv,
		.uid = user->uid,
		.gid = user->gid,
		.deadline = moment_after(moment_now(), TOOL_MS) };
	struct why why;

	XPATH_EACH (pair, recipient, options)
		(void)setenv(xpath_attribute(pair, "name"),
		    xpath_attribute(pair, "value"), 1);
	(void)setenv(
	    "CRM_alert_recipient", xpath_attribute(recipient, "value"), 1);
	agent.env = (const char *const *)environ;
	if (!run(&agent, &why))
		log_warning("the recipient %s got no alert: %s",
		    xpath_attribute(recipient, "id"), why.text);
	XPATH_EACH (pair, recipient, options)
		(void)unsetenv(xpath_attribute(pair, "name"));
}

/* Runs in the child process. Returns false if the recipients are unknown. */
static bool
send_message(const void *subject)
{
	static const char *const cibadmin[] = { "cibadmin", "--query", NULL };
	const struct database *database = subject;
	const struct alert_message *message = &database->alerts.message;
	const struct xpath_element *cib =
	    xpath_run(cibadmin, moment_after(moment_now(), TOOL_MS));
	const time_t when = (time_t)message->when_s;
	struct account user;
	struct tm local;
	char time_text[40];

	if (cib == NULL || !account_find_named("hacluster", &user) ||
	    localtime_r(&when, &local) == NULL ||
	    strftime(time_text, sizeof(time_text), "%F %T%z", &local) == 0)
		return false;
	(void)clearenv();
	(void)setenv("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", 1);
	(void)setenv(
	    "CRM_alert_kind", decide_alert_kind_text(message->kind), 1);
	(void)setenv("CRM_alert_node", message->node, 1);
	(void)setenv("CRM_alert_rsc", database->name, 1);
	(void)setenv("CRM_alert_timestamp", time_text, 1);
	(void)setenv("GAUSSHA_CLUSTER", database->keeper->cluster_name.text, 1);
	(void)setenv("GAUSSHA_TEXT", message->text, 1);
	XPATH_EACH (recipient, cib, SNAPSHOT_RECIPIENTS)
		run_agent(recipient, &user);
	(void)xpath_close(cib);
	return true;
}

static void
on_sent(void *context)
{
	struct alerts *alerts = context;

	if (alerts->sender.is_done) {
		alerts->message.text[0] = '\0';
		alerts->sent_at = MOMENT_UNSET;
	}
}

/* Runs in the child process. */
static bool
write_file(const void *subject)
{
	const struct database *database = subject;
	const char *directory = database->keeper->run_directory;
	const char *text = database->alerts.file;
	char name[FILES_NAME_MAX], path[PATH_MAX];

	snprintf(name, sizeof(name), "%s." RUN_SUFFIX_ALERTS, database->name);
	snprintf(path, sizeof(path), "%s/%s", directory, name);
	return own_file_replace(directory, name, text, strlen(text)) == 0 &&
	       chmod(path, 0644) == 0;
}

static void
update_file(struct database *database, bool has_recipients, struct moment now)
{
	const struct keeper *keeper = database->keeper;
	const struct history *history = &database->history;
	const int64_t now_s = keeper_clock_s(keeper);
	const struct promotion_entry *failover =
	    decide_alert_last_failover(history, now_s);
	struct alerts *alerts = &database->alerts;
	char text[sizeof(alerts->file)] = "";

	if (has_recipients || alerts->file[0] != '\0')
		snprintf(text, sizeof(text), "cluster %s\n",
		    keeper->cluster_name.text);
	if (has_recipients)
		text_append(text, sizeof(text), "promotions\n");
	if (has_recipients && history->n > 0 &&
	    moment_is_recent(database->had_primary_at, DOWN_MS, now))
		text_append(text, sizeof(text), "primary %s\n",
		    history->entries[history->n - 1].to);
	if (has_recipients && failover != NULL &&
	    now_s < failover->when_s + LATE_S)
		text_append(text, sizeof(text), "primary %s\n", failover->from);
	if (strcmp(text, alerts->file) == 0 ||
	    background_task_is_under_way(&alerts->writer))
		return;
	strcpy(alerts->file, text);
	keeper->io->background_task_begin(
	    &alerts->writer, write_file, database, NULL, NULL);
}

/* The new primary's node reports a promotion. */
static bool
find_promotion(struct database *database, struct alert_message *ret_message)
{
	const struct history *history = &database->history;
	struct alerts *alerts = &database->alerts;
	struct why line;

	for (unsigned i = 0; i < history->n; i++) {
		const struct promotion_entry *entry = &history->entries[i];

		if (entry->term != alerts->promoted_term ||
		    entry->term == alerts->reported_term)
			continue;
		alerts->reported_term = entry->term;
		ret_message->kind = decide_alert_promotion(entry, &line);
		ret_message->when_s = entry->when_s;
		TEXT_COPY(ret_message->node, entry->to);
		TEXT_COPY(ret_message->text, line.text);
		return true;
	}
	return false;
}

/*
 * A node reports the faults that are about itself, because it alone may know
 * them. The member with the lowest id reports all others.
 */
static bool
is_reporter(const struct database *database, const struct finding *finding)
{
	const struct partition_group *group = &database->view.group;
	const uint32_t subject =
	    connection_node_of(database->keeper, finding->node);
	bool is_lowest = group->nnodes > 0;

	for (unsigned i = 0; i < group->nnodes; i++) {
		if (group->nodes[i] == subject)
			return subject == database->self;
		is_lowest &= group->nodes[i] >= database->self;
	}
	return is_lowest;
}

static void
find_fault(struct database *database, struct moment now,
    struct alert_message *ret_message)
{
	static struct findings findings;
	const struct snapshot_database *resource = snapshot_database(
	    snapshot_known_cib(database->keeper), database->name);
	const struct finding *fault;

	diagnosis_make(database, now, &findings);
	fault = decide_alert_fault(&database->alerts.faults, &findings,
	    resource != NULL && resource->is_disabled, now);
	if (fault == NULL || !is_reporter(database, fault))
		return;
	ret_message->kind = ALERT_FAULT;
	ret_message->when_s = keeper_clock_s(database->keeper);
	TEXT_COPY(ret_message->node, fault->node);
	snprintf(ret_message->text, sizeof(ret_message->text),
	    "fault %s: %s%s%s", fault->id, fault->what.text,
	    fault->remedy[0] == '\0' ? "" : "; ", fault->remedy);
}

void
alerts_tick(struct database *database, struct moment now)
{
	const struct snapshot_cib *cib = snapshot_known_cib(database->keeper);
	const struct promotion_run *run = &database->promotion_run;
	struct alerts *alerts = &database->alerts;
	struct alert_message *message = &alerts->message;

	if (run->is_writable && run->term != alerts->promoted_term) {
		alerts->promoted_term = run->term;
		/* Leave time for the entry's final duration to arrive. */
		alerts->checked_at = now;
	}
	if (cib == NULL || moment_is_recent(alerts->checked_at, CHECK_MS, now))
		return;
	alerts->checked_at = now;
	update_file(database, cib->has_recipients, now);
	if (!cib->has_recipients) {
		alerts->reported_term = alerts->promoted_term;
		return;
	}
	if (background_task_is_under_way(&alerts->sender))
		return;
	if (message->text[0] == '\0' && !find_promotion(database, message))
		find_fault(database, now, message);
	if (message->text[0] == '\0' ||
	    moment_is_recent(alerts->sent_at, AGAIN_MS, now))
		return;
	alerts->sent_at = now;
	database->keeper->io->background_task_begin(
	    &alerts->sender, send_message, database, on_sent, alerts);
}

#define DAY_S (24 * 3600)

const char *
decide_alert_kind_text(enum alert_kind kind)
{
	static const char *const texts[] = { [ALERT_PLANNED] = "resource",
		[ALERT_FAILOVER] = "failover",
		[ALERT_RESTART] = "restart",
		[ALERT_FORCED] = "forced",
		[ALERT_FAULT] = "fault" };

	return texts[kind];
}

/* The history of every release has the cause only as a text. */
static enum alert_kind
kind_of(const struct promotion_entry *entry)
{
	static const char *const planned[] = { "gaussha ", "somebody asked",
		"the first promotion", "Pacemaker promotes it",
		"the database was stopped on all nodes", NULL };

	if (entry->details.risks & (HISTORY_WAS_FORCED | HISTORY_RAN_ALONE))
		return ALERT_FORCED;
	if (entry->details.risks == 0 && text_starts_any(entry->cause, planned))
		return ALERT_PLANNED;
	return strcmp(entry->from, entry->to) == 0 ? ALERT_RESTART
						   : ALERT_FAILOVER;
}

enum alert_kind
decide_alert_promotion(
    const struct promotion_entry *entry, struct why *ret_line)
{
	/* No keeper ran through such an outage, so none has measured it. */
	static const char *const total[] = { "the nodes ", "all nodes ", NULL };
	const enum alert_kind kind = kind_of(entry);
	const char *loss = "no acknowledged commit was lost";
	char outage[32] = "unknown length", change[2 * HISTORY_NAME_MAX + 32];

	if (kind == ALERT_PLANNED) {
		why_set(ret_line, "%s is the primary; cause: %s", entry->to,
		    entry->cause);
		return kind;
	}
	if (entry->details.risks & HISTORY_HAS_LOST)
		loss = HISTORY_LOST;
	else if (history_may_have_lost(entry))
		loss = "acknowledged commits may have been lost";
	if (kind != ALERT_FORCED && !text_starts_any(entry->cause, total))
		snprintf(outage, sizeof(outage), "%u.%u s",
		    entry->duration_ms / 1000, entry->duration_ms % 1000 / 100);
	if (entry->from[0] == '\0' || strcmp(entry->from, entry->to) == 0)
		snprintf(change, sizeof(change), "%s serves again", entry->to);
	else
		snprintf(change, sizeof(change), "%s took over from %s",
		    entry->to, entry->from);
	why_set(ret_line, "%s: %s after an outage of %s, and %s; cause: %s",
	    kind == ALERT_FORCED ? "forced promotion"
				 : decide_alert_kind_text(kind),
	    change, outage, loss, entry->cause);
	return kind;
}

const struct promotion_entry *
decide_alert_last_failover(const struct history *history, int64_t now_s)
{
	for (unsigned i = history->n; i-- > 0;)
		if (history->entries[i].when_s > now_s - DAY_S &&
		    kind_of(&history->entries[i]) != ALERT_PLANNED)
			return &history->entries[i];
	return NULL;
}

/* Returns the fault's entry, which may be new, or NULL if the list is full. */
static struct alert_fault *
note_fault(struct alert_faults *faults, const struct finding *finding,
    struct moment now)
{
	struct alert_fault *fault = faults->list;

	for (; fault < faults->list + faults->n; fault++)
		if (strcmp(fault->id, finding->id) == 0 &&
		    strcmp(fault->node, finding->node) == 0)
			return fault;
	if (faults->n == ALERT_FAULTS_MAX)
		return NULL;
	faults->n++;
	*fault = (struct alert_fault){ .since = now };
	TEXT_COPY(fault->id, finding->id);
	TEXT_COPY(fault->node, finding->node);
	return fault;
}

const struct finding *
decide_alert_fault(struct alert_faults *faults, const struct findings *findings,
    bool is_disabled, struct moment now)
{
	const struct finding *due = NULL;

	for (unsigned i = 0; i < findings->n; i++) {
		const struct finding *finding = &findings->list[i];
		struct alert_fault *fault;

		if (finding->severity != SEVERITY_FAULT ||
		    (is_disabled && finding_is(finding, FINDING_NO_PRIMARY)))
			continue;
		fault = note_fault(faults, finding, now);
		if (fault == NULL)
			continue;
		fault->seen_at = now;
		if (due == NULL && !fault->is_reported &&
		    moment_between_ms(fault->since, now) >= ALERT_FAULT_MS) {
			fault->is_reported = true;
			due = finding;
		}
	}
	for (unsigned i = faults->n; i-- > 0;)
		if (moment_between_ms(faults->list[i].seen_at, now) >
		    (faults->list[i].is_reported ? ALERT_FORGET_MS : 0))
			faults->list[i] = faults->list[--faults->n];
	return due;
}
