/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * words - what programs may look for in a keeper's status: its JSON, a line
 * each for the status and the history, the metrics made of it, the names of a
 * database's node attributes, and those of the cluster properties.
 * usage: words DIRECTORY; samples of a release are in it
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/cluster/keeper_status.h"
#include "cli/status/metrics_text.h"
#include "keeper/dispatch/all_databases.h"
#include "keeper/features/fencing/fencing_history.h"
#include "keeper/features/pacemaker/node_attributes.h"
#include "keeper/features/status/status_json.h"
#include "keeper/services/database/database_list.h"
#include "protocol/backup_state.h"
#include "protocol/findings.h"
#include "tests/unit/lone_keeper.h"

/* A primary with a standby, a metadatabase, and a person's request. */
static void
furnish(struct database *database, struct moment now)
{
	static const uint32_t nodes[] = { 2 };
	static const struct report report = { .node = 2,
		.name = "n2",
		.version = "0.1.0",
		.has_database = true,
		.running = true,
		.answered = true,
		.role = ROLE_PRIMARY,
		.nsenders = 1,
		.senders = { { .name = "dn_6001" } } };

	database->is_registered = database->observer.has_worker = true;
	strcpy(database->registration.metadatabase, "host=10.0.0.9");
	strcpy(database->metadatabase_export.problem.text, "nobody answers");
	database->switchover.node = 2;
	peers_regroup(&database->peers, nodes, 1);
	(void)peers_post(&database->peers, &report, now);
}

static void
schedule_backups(struct keeper *keeper)
{
	static const char properties[] =
	    "gaussha-backup-config-db\0directory=/mnt instance=db keep=1 at=2:00";

	keeper->snapshot_reader.last.has[SNAPSHOT_CIB] = true;
	memcpy(keeper->snapshot_reader.last.cib.properties, properties,
	    sizeof(properties));
}

/* An acceptance is stored under its finding's id, so this lists the ids too. */
static void
show_properties(void)
{
#define ID(symbol, id, severity, places) id,
	static const char *const ids[] = { FINDING_IDS(ID) };
	char name[BACKUP_TEXT_MAX];

	for (size_t i = 0; i < sizeof(ids) / sizeof(ids[0]); i++)
		printf("property " FINDING_ACCEPTED_PREFIX "%s\n", ids[i]);
	for (int i = 0; i <= BACKUP_PROPERTY_PROVING; i++)
		printf("property %s\n",
		    backup_property_name(
			(enum backup_property)i, "db", "n1", name));
}

static bool
show_metrics(const char *text)
{
	struct keeper_status status;
	struct why why;
	char *metrics;

	if (!keeper_status_parse(text, &status, &why))
		return false;
	metrics = metrics_text(&status);
	fputs(metrics, stdout);
	free(metrics);
	keeper_status_free(&status);
	return true;
}

int
main(int argc, char **argv)
{
	static struct keeper keeper;
	static char text[98304];
	char name[ATTRIBUTE_MAX];

	if (argc != 2)
		return EXIT_FAILURE;
	lone_keeper_init(&keeper, argv[1]);
	databases_init(&keeper);
	fencing_history_init(&keeper);
	if (databases_at(&keeper, 0) == NULL)
		return EXIT_FAILURE;
	furnish(databases_at(&keeper, 0), moment_now());
	schedule_backups(&keeper);
	(void)status_json_print_history(&keeper, "", text, sizeof(text));
	puts(text);
	(void)status_json_print(&keeper, "", moment_now(), text, sizeof(text));
	puts(text);
	for (int i = 0; i < ATTR_COUNT; i++) {
		node_attributes_name("db", (enum attribute_kind)i, name);
		printf("attribute %s\n", name);
	}
	show_properties();
	return show_metrics(text) ? EXIT_SUCCESS : EXIT_FAILURE;
}
