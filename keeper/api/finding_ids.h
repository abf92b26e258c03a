/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * finding_ids.h - every kind of finding: its symbol, its id, its severity, and
 * where it appears (enum finding_place).
 *
 * A released id keeps its meaning, because sites accept findings and write
 * alerts by it.  doc/faults/findings.md explains each one.
 */
#ifndef KEEPER_API_FINDING_IDS_H
#define KEEPER_API_FINDING_IDS_H

/* clang-format off */
#define FINDING_IDS(ROW) \
	/* The keeper's findings about data and service. */ \
	ROW(COMMITS_LOST, "commits_lost", FAULT, IN_REMARKS | IN_CONTENT) \
	ROW(COMMITS_LOST_ALLOWED, "commits_lost_allowed", WARNING, IN_REMARKS | IN_CONTENT) \
	ROW(REBUILD_HELD, "rebuild_held", FAULT, IN_REMARKS | IN_CONTENT) \
	ROW(KEPT_COPY, "kept_copy", NOTE, IN_BARE_REMARKS) \
	ROW(WRITES_WAIT, "writes_wait", FAULT, IN_SERVICE) \
	ROW(REPLICATION_PORT, "replication_port", FAULT, IN_BARE_REMARKS | IN_SERVICE) \
	ROW(CLIENT_PORT, "client_port", FAULT, IN_BARE_REMARKS | IN_SERVICE) \
	ROW(CLIENT_PORTS_CLOSED, "client_ports_closed", WARNING, IN_BARE_REMARKS | IN_SERVICE) \
	ROW(SETTINGS_FALLBACK, "settings_fallback", FAULT, IN_REMARKS | IN_SERVICE) \
	ROW(DEFECT, "defect", FAULT, IN_REMARKS) \
	ROW(DEFECT_WHILE_DOWN, "defect_while_down", WARNING, IN_REMARKS) \
	ROW(DATA_DISK_FILLS, "data_disk_fills", WARNING, IN_BARE_REMARKS) \
	ROW(DRAINING, "draining", NOTE, IN_BARE_REMARKS) \
	ROW(READ_ONLY, "read_only", WARNING, IN_BARE_REMARKS) \
	ROW(ARCHIVE_LATE, "archive_late", FAULT, IN_BARE_REMARKS) \
	ROW(REPLAY_BLOCKED, "replay_blocked", NOTE, IN_BARE_REMARKS) \
	ROW(RESTART_PENDING, "restart_pending", NOTE, IN_BARE_REMARKS) \
	ROW(KEEPER_LOGIN, "keeper_login", WARNING, IN_BARE_REMARKS) \
	ROW(UNLIKE_PRIMARY, "unlike_primary", NOTE, IN_BARE_REMARKS) \
	ROW(WAL_KEPT, "wal_kept", WARNING, IN_BARE_REMARKS | IN_WAL) \
	ROW(LOGICAL_SLOTS, "logical_slots", WARNING, IN_BARE_REMARKS | IN_WAL) \
	ROW(MAX_LAG_SET, "max_lag_set", NOTE, IN_BARE_REMARKS | IN_CHECK_RULES) \
	ROW(MAX_LAG_USELESS, "max_lag_useless", NOTE, IN_BARE_REMARKS) \
	ROW(MAX_LAG_USED, "max_lag_used", NOTE, IN_BARE_REMARKS) \
	ROW(OLD_STATEMENT, "old_statement", NOTE, IN_BARE_REMARKS) \
	ROW(METADATABASE, "metadatabase", WARNING, IN_OWN_KEY) \
	/* The keeper's findings about the cluster. */ \
	ROW(MAINTENANCE_PAUSE, "maintenance_pause", NOTE, IN_BARE_REMARKS) \
	ROW(FOREIGN_RECORDS, "foreign_records", FAULT, IN_REMARKS | IN_SERVICE) \
	ROW(FOREIGN_NODE, "foreign_node", FAULT, IN_REMARKS | IN_SERVICE) \
	ROW(PACKET_FILTER, "packet_filter", FAULT, IN_BARE_REMARKS | IN_CHECK_RULES) \
	ROW(GATEWAY_SILENT, "gateway_silent", FAULT, IN_BARE_REMARKS | IN_CHECK_RULES) \
	ROW(NOT_MONITORED, "not_monitored", WARNING, IN_BARE_REMARKS) \
	ROW(NODE_REMOVED, "node_removed", FAULT, IN_BARE_REMARKS) \
	ROW(LINK_TROUBLE, "link_trouble", WARNING, IN_BARE_REMARKS) \
	ROW(LONG_PACKETS_LOST, "long_packets_lost", FAULT, IN_OWN_KEY) \
	ROW(QUORUM_NOT_EXCLUSIVE, "quorum_not_exclusive", FAULT, IN_OWN_KEY) \
	ROW(CONNECTIONS_UNSHARED, "connections_unshared", WARNING, IN_BARE_REMARKS) \
	ROW(SURPLUS_VOTE, "surplus_vote", NOTE, IN_BARE_REMARKS) \
	/* The keeper's findings about the second region. */ \
	ROW(REGION_INVALID, "region_invalid", WARNING, IN_REGION) \
	ROW(REGION_SILENT, "region_silent", WARNING, IN_REGION) \
	ROW(REGION_NOT_BELIEVED, "region_not_believed", WARNING, IN_REGION) \
	ROW(REGION_FAR_TURN, "region_far_turn", FAULT, IN_REGION) \
	ROW(REGIONS_BOTH_LEAD, "regions_both_lead", WARNING, IN_REGION) \
	ROW(REGIONS_NONE_LEADS, "regions_none_leads", WARNING, IN_REGION) \
	ROW(REGION_REPLACED, "region_replaced", WARNING, IN_REGION) \
	ROW(REGION_LAGS, "region_lags", WARNING, IN_REGION) \
	ROW(REGION_KEY, "region_key", FAULT, IN_REGION) \
	ROW(REGION_UNSIGNED, "region_unsigned", WARNING, IN_REGION) \
	ROW(REGION_NOTICE_REFUSED, "region_notice_refused", FAULT, IN_REGION) \
	ROW(REGION_FILTER_WEAK, "region_filter_weak", FAULT, IN_REGION) \
	ROW(REGION_NODE_UNTRUSTED, "region_node_untrusted", WARNING, IN_REGION) \
	ROW(REGION_WAL_KEPT, "region_wal_kept", WARNING, IN_REGION) \
	ROW(REGION_SHARED_NAME, "region_shared_name", WARNING, IN_REGION) \
	/* The rules of gaussha check about the keepers. */ \
	ROW(KEEPER_SILENT, "keeper_silent", FAULT, IN_CHECK_RULES) \
	ROW(NO_PRIMARY, "no_primary", FAULT, IN_CHECK_RULES) \
	ROW(FAILOVER_UNSAFE, "failover_unsafe", WARNING, IN_CHECK_RULES) \
	ROW(NODE_OFFLINE, "node_offline", WARNING, IN_CHECK_RULES) \
	ROW(DATABASE_DOWN, "database_down", WARNING, IN_CHECK_RULES) \
	ROW(SHARED_NAME, "shared_name", FAULT, IN_CHECK_RULES) \
	ROW(MIXED_RELEASES, "mixed_releases", NOTE, IN_CHECK_RULES) \
	ROW(RESTRICTION_PENDING, "restriction_pending", WARNING, IN_CHECK_RULES) \
	ROW(UNKNOWN_NODE_NAME, "unknown_node_name", WARNING, IN_CHECK_RULES) \
	ROW(PAIR_SYNC_LEAST, "pair_sync_least", WARNING, IN_CHECK_RULES) \
	ROW(ONE_SYNC_STANDBY, "one_sync_standby", NOTE, IN_CHECK_RULES) \
	ROW(REPLAY_PAUSED, "replay_paused", WARNING, IN_CHECK_RULES) \
	ROW(RECOVERY_SLOT, "recovery_slot", FAULT, IN_CHECK_RULES) \
	/* The end of the table. */
/* clang-format on */

#endif
