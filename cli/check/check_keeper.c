/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "cli/check/observe_check.h"
#include "cli/check/standby_nodes.h"
#include "cli/inquiry.h"
#include "cli/items.h"
#include "cli/status_lookup.h"
#include "gauss/defect.h"

#define STANDBY_MS 5000 /* for Pacemaker's answer */

/* Reports only the first database that has an error. */
static void
find_export_error(
    const struct json_value *database, struct check_keeper *keeper)
{
	for (; database != NULL; database = database->next) {
		const struct json_value *of =
		    json_read_member(database, "metadatabase");
		const char *trouble = json_read_text(of, "trouble");

		if (trouble[0] == '\0')
			continue;
		snprintf(keeper->untold, sizeof(keeper->untold), "%s",
		    json_read_text(database, "name"));
		snprintf(
		    keeper->trouble, sizeof(keeper->trouble), "%s", trouble);
		keeper->backlog = (long)json_read_number(of, "backlog");
		return;
	}
}

/* Finds an application_name that two nodes use.  openGauss compares these names
 * without regard to case. */
static void
find_shared_name(const struct json_value *database, struct check_keeper *keeper)
{
	for (const struct json_value *a = json_read_first(database, "nodes");
	     a != NULL; a = a->next)
		for (const struct json_value *b = a->next; b != NULL;
		     b = b->next) {
			const char *name =
			    json_read_text(a, "application_name");
			bool is_swapped;

			if (name[0] == '\0' ||
			    strcasecmp(name,
				json_read_text(b, "application_name")) != 0)
				continue;
			/* The second one will be restarted. */
			is_swapped = status_lookup_is_primary(b);
			snprintf(keeper->shared_name,
			    sizeof(keeper->shared_name), "%s", name);
			snprintf(keeper->sharing[0], sizeof(keeper->sharing[0]),
			    "%s", json_read_text(is_swapped ? b : a, "name"));
			snprintf(keeper->sharing[1], sizeof(keeper->sharing[1]),
			    "%s", json_read_text(is_swapped ? a : b, "name"));
		}
}

static void
find_releases(const struct json_value *database, struct check_keeper *keeper)
{
	const struct json_value *node = json_read_first(database, "nodes");
	size_t n = 0;

	snprintf(keeper->newest, sizeof(keeper->newest), "%s",
	    status_lookup_newest(database));
	for (; node != NULL && n < sizeof(keeper->behind); node = node->next)
		if (status_lookup_is_older(node, keeper->newest))
			n += (size_t)snprintf(keeper->behind + n,
			    sizeof(keeper->behind) - n, "%s%s",
			    n == 0 ? "" : ", ", json_read_text(node, "name"));
}

/* Saves why a failover of the database would not succeed.  If several databases
 * have a problem, one without a primary takes precedence. */
static void
find_outlook(const struct json_value *database, struct check_keeper *keeper)
{
	bool has_primary = status_lookup_primary(database) != NULL;
	bool is_known = keeper->outlook.text[0] != '\0';
	const struct json_value *outlook =
	    json_read_member(database, "outlook");

	if (json_read_member(outlook, "safe") == NULL ||
	    json_read_flag(outlook, "safe") ||
	    status_lookup_follows_region(database) ||
	    (is_known && (has_primary || !keeper->has_primary)))
		return;
	why_set(&keeper->outlook, "%s: %s", json_read_text(database, "name"),
	    json_read_text(outlook, "sentence"));
	keeper->has_primary = has_primary;
}

static void
find_lost_monitor(
    const struct json_value *database, struct check_keeper *keeper)
{
	const struct json_value *lost =
	    json_read_member(database, "lost_monitor");

	if (lost == NULL)
		return;
	snprintf(keeper->unmonitored, sizeof(keeper->unmonitored), "%s",
	    json_read_text(database, "name"));
	snprintf(keeper->unmonitored_on, sizeof(keeper->unmonitored_on), "%s",
	    json_read_text(lost, "node"));
	why_set(&keeper->unmonitored_why, "%s", json_read_text(lost, "why"));
}

/* A keeper that reports nothing has no rules, as in releases before 0.5.0. */
static void
find_filters(const struct json_value *database, struct check_keeper *keeper)
{
	const struct json_value *node = json_read_first(database, "nodes");
	const unsigned most =
	    sizeof(keeper->filters) / sizeof(keeper->filters[0]);

	for (; node != NULL && keeper->nfilters < most; node = node->next) {
		struct check_filter *filter =
		    &keeper->filters[keeper->nfilters];

		snprintf(filter->database, sizeof(filter->database), "%s",
		    json_read_text(database, "name"));
		snprintf(filter->node, sizeof(filter->node), "%s",
		    json_read_text(node, "name"));
		snprintf(filter->rules, sizeof(filter->rules), "%s",
		    json_read_text(node, "local_access"));
		snprintf(filter->trouble, sizeof(filter->trouble), "%s",
		    json_read_text(node, "local_access_trouble"));
		if (status_lookup_is_heard(node))
			keeper->nfilters++;
	}
}

/* Lists the nodes of which gaussha status says the same. */
static void
find_down(const struct json_value *database, struct check_keeper *keeper)
{
	const struct json_value *node = json_read_first(database, "nodes");
	char in_standby[STANDBY_NODES_MAX] = "";
	bool is_asked = false;

	for (; node != NULL; node = node->next) {
		const char *name = json_read_text(node, "name");
		size_t n = strlen(keeper->down);

		if (!status_lookup_is_heard(node) ||
		    json_read_flag(node, "running") ||
		    json_read_flag(node, "building"))
			continue;
		if (!is_asked)
			standby_nodes_find(
			    moment_after(moment_now(), STANDBY_MS), in_standby);
		is_asked = true;
		if (!items_have(in_standby, name))
			snprintf(keeper->down + n, sizeof(keeper->down) - n,
			    "%s%s on %s", n == 0 ? "" : ", ",
			    json_read_text(database, "name"), name);
	}
}

static bool
is_of_kind(const struct json_value *defect, enum defect_kind kind)
{
	return strcmp(json_read_text(defect, "kind"),
		   decide_defect_text(kind)) == 0;
}

/* This node's files are examined anew, because the keeper's
 * knowledge is some seconds old. */
static void
find_defects(const struct json_value *database, int64_t self,
    struct check_keeper *keeper)
{
	const struct json_value *node = json_read_first(database, "nodes");
	const unsigned most =
	    sizeof(keeper->warnings) / sizeof(keeper->warnings[0]);

	for (; node != NULL && keeper->nwarnings < most; node = node->next) {
		const struct json_value *defect = status_lookup_defect(node);
		struct check_warning *to = &keeper->warnings[keeper->nwarnings];

		if (defect == NULL || (json_read_number(node, "id") == self &&
					  !is_of_kind(defect, DEFECT_DEVICE) &&
					  !is_of_kind(defect, DEFECT_HOST) &&
					  !is_of_kind(defect, DEFECT_FAILED)))
			continue;
		snprintf(to->database, sizeof(to->database), "%s",
		    json_read_text(database, "name"));
		why_set(&to->what, "%s", json_read_text(defect, "sentence"));
		why_set(&to->remedy, "%s", json_read_text(defect, "remedy"));
		/* A node that is down is a warning, whatever the cause. */
		to->is_fault = json_read_flag(node, "running");
		keeper->nwarnings++;
	}
}

/* The other checks of these settings read postgresql.conf. */
static void
find_unrestarted(const struct json_value *database, struct check_keeper *keeper)
{
	const struct json_value *node = json_read_first(database, "nodes");

	for (; node != NULL; node = node->next) {
		const char *pending = json_read_text(node, "waits_for_restart");
		size_t n = strlen(keeper->unrestarted);

		if (status_lookup_is_heard(node) &&
		    (items_have(pending, "enable_thread_pool") ||
			items_have(pending, "unix_socket_permissions")))
			snprintf(keeper->unrestarted + n,
			    sizeof(keeper->unrestarted) - n, "%s%s on %s",
			    n == 0 ? "" : ", ",
			    json_read_text(database, "name"),
			    json_read_text(node, "name"));
	}
}

static void
note_online(const struct json_value *database, struct check_keeper *keeper)
{
	const struct json_value *node = json_read_first(database, "nodes");
	const unsigned most =
	    sizeof(keeper->online) / sizeof(keeper->online[0]);

	for (; node != NULL && keeper->nonline < most; node = node->next)
		if (status_lookup_is_heard(node))
			keeper->online[keeper->nonline++] =
			    (long)json_read_number(node, "id");
}

static void
note_nodes(const struct json_value *database, struct check_keeper *keeper)
{
	const struct json_value *node = json_read_first(database, "nodes");

	for (; node != NULL; node = node->next)
		if (json_read_text(node, "name")[0] != '\0')
			items_append(keeper->nodes, sizeof(keeper->nodes),
			    json_read_text(node, "name"));
}

static void
find_stall(const struct json_value *status, struct check_keeper *keeper)
{
	time_t when = json_read_number(status, "longest_stall_when");
	struct tm parts;

	keeper->stall_ms = (long)json_read_number(status, "longest_stall_ms");
	if (localtime_r(&when, &parts) != NULL)
		(void)strftime(keeper->stall_time, sizeof(keeper->stall_time),
		    "%F %R", &parts);
}

void
observe_keeper(struct check_keeper *ret_keeper)
{
	struct json_document document;
	const struct json_value *database;

	memset(ret_keeper, 0, sizeof(*ret_keeper));
	ret_keeper->answers =
	    inquiry_document(REQUEST_STATUS, "", &document, &ret_keeper->why);
	if (!ret_keeper->answers)
		return;
	database = json_read_first(document.root, "databases");
	snprintf(ret_keeper->not_exclusive, sizeof(ret_keeper->not_exclusive),
	    "%s",
	    json_read_text(
		json_read_member(database, "view"), "not_exclusive"));
	ret_keeper->lacks_majority =
	    database != NULL &&
	    !json_read_flag(json_read_member(database, "view"), "active");
	why_set(&ret_keeper->lost_packets, "%s",
	    json_read_text(json_read_member(database, "view"), "lost_packets"));
	find_stall(document.root, ret_keeper);
	find_export_error(database, ret_keeper);
	find_releases(database, ret_keeper);
	note_nodes(database, ret_keeper);
	note_online(database, ret_keeper);
	why_set(&ret_keeper->taken_out, "%s",
	    database == NULL ? "" : status_lookup_taken_out(database));
	for (; database != NULL; database = database->next) {
		find_shared_name(database, ret_keeper);
		find_outlook(database, ret_keeper);
		find_lost_monitor(database, ret_keeper);
		find_filters(database, ret_keeper);
		find_down(database, ret_keeper);
		find_unrestarted(database, ret_keeper);
		find_defects(database, json_read_number(document.root, "node"),
		    ret_keeper);
		observe_replay(database, ret_keeper);
		observe_wal(database, ret_keeper);
	}
	json_read_close(&document);
}
