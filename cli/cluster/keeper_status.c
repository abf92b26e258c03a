/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/keeper_status.h"

#include "cli/cluster/json_table.h"
#include "lib/why.h"

/*
 * One table for each structure of the header, with one row for each member.
 * keeper/features/status/status_json.c prints the keys.
 */

static const struct json_row text_rows[] = {
	JSON_ELEMENT_ROW(status_text, text),
};
static const struct json_table status_text_table =
    JSON_TABLE(status_text, text_rows);

static const struct json_row id_rows[] = {
	JSON_ELEMENT_ROW(status_id, id),
};
static const struct json_table status_id_table = JSON_TABLE(status_id, id_rows);

static const struct json_row finding_rows[] = {
	JSON_VALUE_ROW(status_finding, id),
	JSON_VALUE_ROW(status_finding, severity),
	JSON_VALUE_ROW(status_finding, node),
	JSON_VALUE_ROW(status_finding, sentence),
	JSON_VALUE_ROW(status_finding, remedy),
	JSON_VALUE_ROW(status_finding, accepted),
};
static const struct json_table status_finding_table =
    JSON_TABLE(status_finding, finding_rows);

static const struct json_row warning_rows[] = {
	JSON_VALUE_ROW(status_warning, id),
	JSON_VALUE_ROW(status_warning, node),
	JSON_VALUE_ROW(status_warning, sentence),
	JSON_VALUE_ROW(status_warning, remedy),
	JSON_VALUE_ROW(status_warning, fault),
};
static const struct json_table status_warning_table =
    JSON_TABLE(status_warning, warning_rows);

static const struct json_row standby_rows[] = {
	JSON_VALUE_ROW(status_standby, name),
	JSON_VALUE_ROW(status_standby, state),
	JSON_VALUE_ROW(status_standby, sync),
	JSON_VALUE_ROW(status_standby, replayed),
};
static const struct json_table status_standby_table =
    JSON_TABLE(status_standby, standby_rows);

static const struct json_row defect_rows[] = {
	JSON_VALUE_ROW(status_defect, kind),
	JSON_VALUE_ROW(status_defect, cause),
	JSON_VALUE_ROW(status_defect, sentence),
	JSON_VALUE_ROW(status_defect, remedy),
	JSON_VALUE_ROW(status_defect, prevents_start),
};
static const struct json_table status_defect_table =
    JSON_TABLE(status_defect, defect_rows);

static const struct json_row node_rows[] = {
	JSON_VALUE_ROW(status_node, id),
	JSON_VALUE_ROW(status_node, name),
	JSON_VALUE_ROW(status_node, presence),
	JSON_VALUE_ROW(status_node, version),
	JSON_VALUE_ROW(status_node, zone),
	JSON_VALUE_ROW(status_node, gateway),
	JSON_VALUE_ROW(status_node, guard),
	JSON_VALUE_ROW(status_node, leased),
	JSON_VALUE_ROW(status_node, local_access),
	JSON_VALUE_ROW(status_node, local_access_trouble),
	JSON_VALUE_ROW(status_node, has_database),
	JSON_VALUE_ROW(status_node, running),
	JSON_VALUE_ROW(status_node, answered),
	JSON_VALUE_ROW(status_node, began_us),
	JSON_VALUE_ROW(status_node, port),
	JSON_VALUE_ROW(status_node, role),
	JSON_VALUE_ROW(status_node, db_state),
	JSON_VALUE_ROW(status_node, detail),
	JSON_VALUE_ROW(status_node, data),
	JSON_VALUE_ROW(status_node, term),
	JSON_VALUE_ROW(status_node, lsn),
	JSON_VALUE_ROW(status_node, inconsistent),
	JSON_VALUE_ROW(status_node, could_serve),
	JSON_OBJECT_ROW(status_node, defect, status_defect),
	JSON_VALUE_ROW(status_node, started_without),
	JSON_VALUE_ROW(status_node, rebuild_error),
	JSON_VALUE_ROW(status_node, rebuild_errors),
	JSON_VALUE_ROW(status_node, application_name),
	JSON_VALUE_ROW(status_node, address),
	JSON_VALUE_ROW(status_node, peers),
	JSON_LIST_ROW(status_node, standbys, status_standby),
	JSON_VALUE_ROW(status_node, receiving),
	JSON_VALUE_ROW(status_node, cascaded),
	JSON_VALUE_ROW(status_node, replayed_all),
	JSON_VALUE_ROW(status_node, refusing),
	JSON_VALUE_ROW(status_node, building),
	JSON_VALUE_ROW(status_node, wants_build),
	JSON_VALUE_ROW(status_node, percent),
	JSON_VALUE_ROW(status_node, wal_kept_mb),
	JSON_VALUE_ROW(status_node, objection),
	JSON_VALUE_ROW(status_node, unlike_primary),
	JSON_VALUE_ROW(status_node, has_grant),
	JSON_VALUE_ROW(status_node, never_promoted),
	JSON_VALUE_ROW(status_node, promoted_last),
	JSON_VALUE_ROW(status_node, draining),
	JSON_VALUE_ROW(status_node, task),
	JSON_VALUE_ROW(status_node, survey),
	JSON_VALUE_ROW(status_node, configuration_hash),
	JSON_VALUE_ROW(status_node, waits_for_restart),
	JSON_VALUE_ROW(status_node, lowers_locks),
	JSON_VALUE_ROW(status_node, read_only),
	JSON_VALUE_ROW(status_node, no_unlogged_rows),
	JSON_VALUE_ROW(status_node, replay_paused),
	JSON_VALUE_ROW(status_node, replay_age_ms),
	JSON_VALUE_ROW(status_node, disk_percent),
	JSON_VALUE_ROW(status_node, wal_mb),
	JSON_VALUE_ROW(status_node, archive_waiting),
	JSON_VALUE_ROW(status_node, archive_late_s),
	JSON_HAS_ROW(status_node, could_serve),
	JSON_HAS_ROW(status_node, defect),
	JSON_HAS_ROW(status_node, wal_kept_mb),
	JSON_HAS_ROW(status_node, draining),
	JSON_HAS_ROW(status_node, survey),
	JSON_HAS_ROW(status_node, waits_for_restart),
	JSON_HAS_ROW(status_node, read_only),
	JSON_HAS_ROW(status_node, replay_paused),
	JSON_HAS_ROW(status_node, replay_age_ms),
	JSON_HAS_ROW(status_node, disk_percent),
	JSON_HAS_ROW(status_node, wal_mb),
	JSON_HAS_ROW(status_node, archive_waiting),
	JSON_HAS_ROW(status_node, archive_late_s),
};
static const struct json_table status_node_table =
    JSON_TABLE(status_node, node_rows);

static const struct json_row view_rows[] = {
	JSON_VALUE_ROW(status_view, active),
	JSON_VALUE_ROW(status_view, quorate),
	JSON_LIST_ROW(status_view, group, status_id),
	JSON_VALUE_ROW(status_view, keepers),
	JSON_VALUE_ROW(status_view, device_votes),
	JSON_VALUE_ROW(status_view, taken_out),
};
static const struct json_table status_view_table =
    JSON_TABLE(status_view, view_rows);

static const struct json_row member_rows[] = {
	JSON_VALUE_ROW(status_member, id),
	JSON_VALUE_ROW(status_member, name),
	JSON_VALUE_ROW(status_member, data),
};
static const struct json_table status_member_table =
    JSON_TABLE(status_member, member_rows);

static const struct json_row group_rows[] = {
	JSON_VALUE_ROW(status_group, k),
	JSON_LIST_ROW(status_group, of, status_member),
};
static const struct json_table status_group_table =
    JSON_TABLE(status_group, group_rows);

static const struct json_row rule_rows[] = {
	JSON_OBJECT_ROW(status_rule, owner, status_member),
	JSON_LIST_ROW(status_rule, groups, status_group),
};
static const struct json_table status_rule_table =
    JSON_TABLE(status_rule, rule_rows);

static const struct json_row record_rows[] = {
	JSON_VALUE_ROW(status_record, term),
	JSON_OBJECT_ROW(status_record, primary, status_member),
	JSON_LIST_ROW(status_record, rules, status_rule),
	JSON_VALUE_ROW(status_record, held),
	JSON_VALUE_ROW(status_record, held_by_person),
	JSON_VALUE_ROW(status_record, held_by_maintenance),
	JSON_VALUE_ROW(status_record, leases_count),
	JSON_VALUE_ROW(status_record, spent),
};
static const struct json_table status_record_table =
    JSON_TABLE(status_record, record_rows);

static const struct json_row promotion_rows[] = {
	JSON_VALUE_ROW(status_promotion, term),
	JSON_VALUE_ROW(status_promotion, writable),
	JSON_VALUE_ROW(status_promotion, why),
};
static const struct json_table status_promotion_table =
    JSON_TABLE(status_promotion, promotion_rows);

static const struct json_row outlook_rows[] = {
	JSON_VALUE_ROW(status_outlook, safe),
	JSON_VALUE_ROW(status_outlook, node),
	JSON_VALUE_ROW(status_outlook, sentence),
	JSON_VALUE_ROW(status_outlook, replay_ms),
	JSON_VALUE_ROW(status_outlook, takeover_ms),
	JSON_HAS_ROW(status_outlook, safe),
};
static const struct json_table status_outlook_table =
    JSON_TABLE(status_outlook, outlook_rows);

static const struct json_row silence_rows[] = {
	JSON_VALUE_ROW(status_silence, declaration),
	JSON_VALUE_ROW(status_silence, standby),
	JSON_VALUE_ROW(status_silence, outcome),
};
static const struct json_table status_silence_table =
    JSON_TABLE(status_silence, silence_rows);

static const struct json_row watchdog_rows[] = {
	JSON_VALUE_ROW(status_watchdog, why),
};
static const struct json_table status_watchdog_table =
    JSON_TABLE(status_watchdog, watchdog_rows);

static const struct json_row loss_limit_rows[] = {
	JSON_VALUE_ROW(status_loss_limit, max_lag_bytes),
	JSON_VALUE_ROW(status_loss_limit, would_lose),
};
static const struct json_table status_loss_limit_table =
    JSON_TABLE(status_loss_limit, loss_limit_rows);

static const struct json_row last_loss_rows[] = {
	JSON_VALUE_ROW(status_last_loss, when),
	JSON_VALUE_ROW(status_last_loss, bytes),
	JSON_VALUE_ROW(status_last_loss, unreported_ms),
};
static const struct json_table status_last_loss_table =
    JSON_TABLE(status_last_loss, last_loss_rows);

static const struct json_row backup_rows[] = {
	JSON_VALUE_ROW(status_backup, when),
	JSON_VALUE_ROW(status_backup, scheduled),
};
static const struct json_table status_backup_table =
    JSON_TABLE(status_backup, backup_rows);

static const struct json_row metadatabase_rows[] = {
	JSON_VALUE_ROW(status_metadatabase, reached),
	JSON_VALUE_ROW(status_metadatabase, backlog),
	JSON_VALUE_ROW(status_metadatabase, trouble),
};
static const struct json_table status_metadatabase_table =
    JSON_TABLE(status_metadatabase, metadatabase_rows);

static const struct json_row wal_rows[] = {
	JSON_VALUE_ROW(status_wal, slot_mb),
	JSON_VALUE_ROW(status_wal, full_in_s),
	JSON_HAS_ROW(status_wal, full_in_s),
};
static const struct json_table status_wal_table =
    JSON_TABLE(status_wal, wal_rows);

static const struct json_row service_rows[] = {
	JSON_VALUE_ROW(status_service, sentence),
	JSON_VALUE_ROW(status_service, writes_waiting_s),
	JSON_VALUE_ROW(status_service, ports_unreachable),
	JSON_HAS_ROW(status_service, writes_waiting_s),
};
static const struct json_table status_service_table =
    JSON_TABLE(status_service, service_rows);

static const struct json_row side_rows[] = {
	JSON_VALUE_ROW(status_side, name),
	JSON_VALUE_ROW(status_side, stance),
	JSON_VALUE_ROW(status_side, head),
	JSON_VALUE_ROW(status_side, turn),
	JSON_VALUE_ROW(status_side, nodes),
	JSON_VALUE_ROW(status_side, streaming),
};
static const struct json_table status_side_table =
    JSON_TABLE(status_side, side_rows);

static const struct json_row region_rows[] = {
	JSON_VALUE_ROW(status_region, name),
	JSON_VALUE_ROW(status_region, stance),
	JSON_VALUE_ROW(status_region, head),
	JSON_VALUE_ROW(status_region, turn),
	JSON_VALUE_ROW(status_region, nodes),
	JSON_VALUE_ROW(status_region, streaming),
	JSON_VALUE_ROW(status_region, leads),
	JSON_VALUE_ROW(status_region, confirmed),
	JSON_VALUE_ROW(status_region, leaving),
	JSON_VALUE_ROW(status_region, other_answers),
	JSON_OBJECT_ROW(status_region, other, status_side),
	JSON_VALUE_ROW(status_region, lag_ms),
	JSON_VALUE_ROW(status_region, lag_bytes),
	JSON_VALUE_ROW(status_region, primary_seen_ms),
	JSON_LIST_ROW(status_region, warnings, status_warning),
	JSON_HAS_ROW(status_region, lag_ms),
	JSON_HAS_ROW(status_region, lag_bytes),
};
static const struct json_table status_region_table =
    JSON_TABLE(status_region, region_rows);

static const struct json_row passed_over_rows[] = {
	JSON_VALUE_ROW(status_passed_over, sentence),
};
static const struct json_table status_passed_over_table =
    JSON_TABLE(status_passed_over, passed_over_rows);

static const struct json_row database_rows[] = {
	JSON_VALUE_ROW(status_database, name),
	JSON_VALUE_ROW(status_database, registered),
	JSON_VALUE_ROW(status_database, retains_peer),
	JSON_LIST_ROW(status_database, nodes, status_node),
	JSON_OBJECT_ROW(status_database, view, status_view),
	JSON_OBJECT_ROW(status_database, record, status_record),
	JSON_OBJECT_ROW(status_database, promotion, status_promotion),
	JSON_OBJECT_ROW(status_database, passed_over, status_passed_over),
	JSON_OBJECT_ROW(status_database, outlook, status_outlook),
	JSON_OBJECT_ROW(status_database, silence, status_silence),
	JSON_OBJECT_ROW(status_database, watchdog, status_watchdog),
	JSON_OBJECT_ROW(status_database, loss_limit, status_loss_limit),
	JSON_OBJECT_ROW(status_database, last_loss, status_last_loss),
	JSON_OBJECT_ROW(status_database, metadatabase, status_metadatabase),
	JSON_OBJECT_ROW(status_database, backup, status_backup),
	JSON_OBJECT_ROW(status_database, wal, status_wal),
	JSON_OBJECT_ROW(status_database, service, status_service),
	JSON_OBJECT_ROW(status_database, region, status_region),
	JSON_LIST_ROW(status_database, findings, status_finding),
	JSON_LIST_ROW(status_database, remarks, status_text),
	JSON_LIST_ROW(status_database, virtual_ips, status_text),
	JSON_HAS_ROW(status_database, wish),
	JSON_HAS_ROW(status_database, loss_limit),
	JSON_HAS_ROW(status_database, last_loss),
	JSON_HAS_ROW(status_database, metadatabase),
	JSON_HAS_ROW(status_database, backup),
	JSON_HAS_ROW(status_database, wal),
	JSON_HAS_ROW(status_database, service),
	JSON_HAS_ROW(status_database, region),
	JSON_HAS_ROW(status_database, silence),
	JSON_HAS_ROW(status_database, findings),
	JSON_HAS_ROW(status_database, retains_peer),
};
static const struct json_table status_database_table =
    JSON_TABLE(status_database, database_rows);

static const struct json_row keeper_status_rows[] = {
	JSON_VALUE_ROW(keeper_status, error),
	JSON_VALUE_ROW(keeper_status, node),
	JSON_VALUE_ROW(keeper_status, tolerance_s),
	JSON_VALUE_ROW(keeper_status, foreign_answer),
	JSON_VALUE_ROW(keeper_status, longest_stall_ms),
	JSON_VALUE_ROW(keeper_status, longest_stall_when),
	JSON_LIST_ROW(keeper_status, databases, status_database),
};
const struct json_table keeper_status_table =
    JSON_TABLE(keeper_status, keeper_status_rows);

static const struct json_row history_promotion_rows[] = {
	JSON_VALUE_ROW(history_promotion, when),
	JSON_VALUE_ROW(history_promotion, term),
	JSON_VALUE_ROW(history_promotion, duration_ms),
	JSON_VALUE_ROW(history_promotion, from),
	JSON_VALUE_ROW(history_promotion, to),
	JSON_VALUE_ROW(history_promotion, lsn),
	JSON_VALUE_ROW(history_promotion, cause),
	JSON_OBJECT_ROW(history_promotion, passed_over, status_passed_over),
};
static const struct json_table history_promotion_table =
    JSON_TABLE(history_promotion, history_promotion_rows);

static const struct json_row history_fallback_rows[] = {
	JSON_VALUE_ROW(history_fallback, when),
	JSON_VALUE_ROW(history_fallback, node),
	JSON_VALUE_ROW(history_fallback, settings),
};
static const struct json_table history_fallback_table =
    JSON_TABLE(history_fallback, history_fallback_rows);

static const struct json_row history_database_rows[] = {
	JSON_VALUE_ROW(history_database, name),
	JSON_LIST_ROW(history_database, promotions, history_promotion),
	JSON_LIST_ROW(history_database, fallbacks, history_fallback),
};
static const struct json_table history_database_table =
    JSON_TABLE(history_database, history_database_rows);

static const struct json_row history_fencing_rows[] = {
	JSON_VALUE_ROW(history_fencing, when),
	JSON_VALUE_ROW(history_fencing, target),
	JSON_VALUE_ROW(history_fencing, by),
	JSON_VALUE_ROW(history_fencing, device),
	JSON_VALUE_ROW(history_fencing, proof),
};
static const struct json_table history_fencing_table =
    JSON_TABLE(history_fencing, history_fencing_rows);

static const struct json_row keeper_history_rows[] = {
	JSON_VALUE_ROW(keeper_history, error),
	JSON_LIST_ROW(keeper_history, databases, history_database),
	JSON_LIST_ROW(keeper_history, fencings, history_fencing),
};
const struct json_table keeper_history_table =
    JSON_TABLE(keeper_history, keeper_history_rows);

static bool
is_valid(const struct json_storage *storage, const char *error, struct why *why)
{
	if (storage == NULL)
		why_prefix(why, "the keeper's answer is invalid");
	else if (error[0] != '\0')
		why_set(why, "the keeper reports: %s", error);
	else
		return true;
	return false;
}

bool
keeper_status_parse(
    const char *text, struct keeper_status *ret_status, struct why *why)
{
	ret_status->storage =
	    json_table_parse(text, &keeper_status_table, ret_status, why);
	if (is_valid(ret_status->storage, ret_status->error, why))
		return true;
	keeper_status_free(ret_status);
	return false;
}

void
keeper_status_free(struct keeper_status *status)
{
	json_table_free(status->storage);
	*status = (struct keeper_status){ 0 };
}

bool
keeper_history_parse(
    const char *text, struct keeper_history *ret_history, struct why *why)
{
	ret_history->storage =
	    json_table_parse(text, &keeper_history_table, ret_history, why);
	if (is_valid(ret_history->storage, ret_history->error, why))
		return true;
	keeper_history_free(ret_history);
	return false;
}

void
keeper_history_free(struct keeper_history *history)
{
	json_table_free(history->storage);
	*history = (struct keeper_history){ 0 };
}
