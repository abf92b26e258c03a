/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/backup_findings.h"

#include <inttypes.h>
#include <sys/param.h>

#include "keeper/keeper.h"
#include "lib/json.h"
#include "protocol/findings.h"

#define HOUR_S 3600
/*
 * A daily backup is overdue after this time: one day, plus an hour for daylight
 * saving time, and an hour for another node to step in.
 */
#define OVERDUE_S (26 * HOUR_S)

static void
find_failure(const struct backup_result *result, struct findings *findings)
{
	struct finding *finding;

	if (result->ended_s == 0)
		finding = findings_raise_on(findings, FINDING_BACKUP_FAILED, "",
		    "a backup has failed, and %s is repeating it: %s",
		    result->node, result->failure);
	else if (result->good_s >= result->begun_s)
		finding = findings_raise_on(findings, FINDING_BACKUP_FAILED, "",
		    "%s has made the backup, but has not cleaned up: %s",
		    result->node, result->failure);
	else
		finding = findings_raise_on(findings, FINDING_BACKUP_FAILED, "",
		    "the last backup has failed on %s: %s", result->node,
		    result->failure);
	findings_set_remedy(finding,
	    "gaussha backup now   # after removing the cause; see journalctl -u gaussha-backup");
}

void
decide_backup_findings(const struct backup_config *config,
    const struct backup_result *result, int64_t now_s,
    struct findings *findings)
{
	static const char *const needs[] = {
		[BACKUP_EVENT_RESTORE] = "there is no backup since the restore",
		[BACKUP_EVENT_PROMOTION] =
		    "there is no backup since a promotion that may have lost commits",
		[BACKUP_EVENT_UPGRADE] =
		    "there is no backup since the upgrade of openGauss",
		[BACKUP_EVENT_TABLESPACE] =
		    "the newest backup lacks a tablespace, and cannot be restored",
	};
	int64_t age_s = now_s - MAX(result->good_s, config->since_s);

	if (result->failure[0] != '\0')
		find_failure(result, findings);
	if (age_s > OVERDUE_S + 2 * result->took_s)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_BACKUP_OVERDUE, "",
			"no backup has succeeded for %" PRId64 " hours",
			age_s / HOUR_S),
		    "gaussha backup now   # and on every node: systemctl status gaussha-backup.timer");
	if (result->event == BACKUP_EVENT_GAP)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_ARCHIVE_GAP, "",
			"the WAL archive has a gap after the newest backup, so the present cannot be restored"),
		    "gaussha backup now   # unless one is running; see gaussha backup list");
	else if ((size_t)result->event < sizeof(needs) / sizeof(needs[0]) &&
		 needs[result->event] != NULL)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_BACKUP_NEEDED, "", "%s",
			needs[result->event]),
		    "gaussha backup now");
}

void
decide_proving_findings(const struct backup_config *config,
    const struct backup_proving *proving, int64_t now_s,
    struct findings *findings)
{
	if (config->options.skips_proofs)
		return;
	if (proving->has_failed)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_BACKUP_PROOF_FAILED, "",
			"a backup has failed its proof, so no older one is deleted: %s",
			proving->failure),
		    "gaussha backup now   # after removing the cause; see gaussha backup list");
	else if (proving->lacks_room)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_BACKUP_UNPROVEN, "",
			"no node has room to prove a backup, so none is deleted: %s",
			proving->failure),
		    "gaussha backup setup %s --proofs DIRECTORY   # or --proofs off",
		    config->directory);
	else if (proving->failing_s != 0)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_BACKUP_UNPROVEN, "",
			"the newest backup is not proven yet, and the proof will be repeated: %s",
			proving->failure),
		    "journalctl -u gaussha-backup   # on the primary");
	else if (proving->waits_s != 0 && now_s - proving->waits_s > OVERDUE_S)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_BACKUP_UNPROVEN, "",
			"no backup has been proven for %" PRId64
			" hours, so none is deleted",
			(now_s - proving->waits_s) / HOUR_S),
		    "journalctl -u gaussha-backup   # on the primary");
}

void
decide_unscheduled_findings(const struct backup_result *result, bool archives,
    int64_t now_s, struct findings *findings)
{
	if (archives && now_s - result->good_s > OVERDUE_S)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_ARCHIVE_GROWING, "",
			"the schedule of backups is off, but WAL is still archived and will fill the storage"),
		    "gaussha backup off --end-archive   # or gaussha backup now, which deletes old WAL");
}

static const char *
value_of(const struct database *database, enum backup_property property,
    const char *node)
{
	char name[BACKUP_TEXT_MAX];
	const char *value = snapshot_property(database->keeper,
	    backup_property_name(property, database->name, node, name));

	return value != NULL ? value : "";
}

/* Returns false if backups are not set up. */
static bool
read_state(const struct database *database, struct backup_config *ret_config,
    struct backup_result *ret_result, struct backup_proving *ret_proving)
{
	if (!backup_config_parse(
		value_of(database, BACKUP_PROPERTY_CONFIG, ""), ret_config))
		return false;
	backup_options_parse(value_of(database, BACKUP_PROPERTY_OPTIONS, ""),
	    &ret_config->options);
	backup_result_parse(
	    value_of(database, BACKUP_PROPERTY_RESULT, ""), ret_result);
	backup_proving_parse(
	    value_of(database, BACKUP_PROPERTY_PROVING, ""), ret_proving);
	return true;
}

void
backup_findings_add(const struct database *database, struct moment now,
    struct findings *findings)
{
	struct backup_config config;
	struct backup_result result;
	struct backup_proving proving;

	if (!read_state(database, &config, &result, &proving))
		return;
	if (config.is_off) {
		const struct report *primary =
		    peers_primary(&database->peers, now);

		decide_unscheduled_findings(&result,
		    primary != NULL && primary->survey.archive.from.bytes != 0,
		    keeper_clock_s(database->keeper), findings);
		return;
	}
	/* A region that follows makes no backups. */
	if (!region_state_is_on(database) || region_state_leads(database)) {
		int64_t now_s = keeper_clock_s(database->keeper);

		decide_backup_findings(&config, &result, now_s, findings);
		decide_proving_findings(&config, &proving, now_s, findings);
	}
	PEERS_EACH_REPORTING (report, &database->peers, now) {
		const char *problem =
		    value_of(database, BACKUP_PROPERTY_STORAGE, report->name);

		if (problem[0] != '\0')
			findings_set_remedy(
			    findings_raise_on(findings, FINDING_BACKUP_STORAGE,
				report->name,
				"%s cannot use the storage for backups and WAL: %s",
				report->name, problem),
			    "mount the storage on %s; if it is mounted there, run gaussha backup setup %s",
			    report->name, config.directory);
	}
}

void
backup_findings_print(struct json *json, const struct database *database)
{
	struct backup_config config;
	struct backup_result result;
	struct backup_proving proving;

	if (!read_state(database, &config, &result, &proving))
		return;
	json_open(json, "backup", '{');
	json_flag(json, "scheduled", !config.is_off);
	json_number(json, "when", result.good_s);
	json_number(json, "proven", proving.proven_s);
	json_close(json, '}');
}
