/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * finding_ids.h - every kind of finding: its symbol, its id, its severity, and
 * where it appears (enum finding_place).
 *
 * A released id keeps its meaning, because sites use it to accept findings and
 * to write alerts. doc/findings.md explains each one.
 */
#ifndef PROTOCOL_FINDING_IDS_H
#define PROTOCOL_FINDING_IDS_H

/* clang-format off */
#define FINDING_IDS(ROW) \
	/* The keeper's findings about symptoms, whatever their cause. */ \
	ROW(NO_PRIMARY, "no_primary", FAULT, IN_OWN_KEY) \
	ROW(FAILOVER_UNSAFE, "failover_unsafe", WARNING, IN_OWN_KEY) \
	ROW(STANDBY_NO_STREAM, "standby_no_stream", FAULT, IN_REMARKS) \
	ROW(NODE_OFFLINE, "node_offline", WARNING, IN_OWN_KEY | IN_CHECK_RULES) \
	ROW(DATABASE_DOWN, "database_down", WARNING, IN_OWN_KEY | IN_CHECK_RULES) \
	ROW(STANDBY_REBUILDS, "standby_rebuilds", WARNING, IN_OWN_KEY) \
	ROW(REPAIR_STUCK, "repair_stuck", FAULT, IN_REMARKS) \
	ROW(LOGINS_FAIL, "logins_fail", FAULT, IN_REMARKS) \
	ROW(PRIMARY_STAYS, "primary_stays", FAULT, IN_REMARKS) \
	ROW(COMMITS_SLOW, "commits_slow", WARNING, IN_REMARKS) \
	ROW(ARCHIVE_LATE, "archive_late", FAULT, IN_BARE_REMARKS) \
	/* The keeper's findings about data and service. */ \
	ROW(SINGLE_COPY, "single_copy", NOTE, IN_REMARKS) \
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
	ROW(FILE_LOST, "file_lost", FAULT, IN_REMARKS) \
	ROW(FILE_UNREADABLE, "file_unreadable", FAULT, IN_REMARKS) \
	ROW(TLS_OFF, "tls_off", WARNING, IN_REMARKS) \
	ROW(TLS_OPTIONAL, "tls_optional", WARNING, IN_REMARKS) \
	ROW(CERTIFICATE_EXPIRES, "certificate_expires", WARNING, IN_REMARKS) \
	ROW(CERTIFICATE_INVALID, "certificate_invalid", FAULT, IN_REMARKS) \
	ROW(DATA_DISK_FILLS, "data_disk_fills", WARNING, IN_BARE_REMARKS) \
	ROW(DRAINING, "draining", NOTE, IN_BARE_REMARKS) \
	ROW(READ_ONLY, "read_only", WARNING, IN_BARE_REMARKS) \
	ROW(ARCHIVE_GAP, "archive_gap", FAULT, IN_REMARKS) \
	ROW(ARCHIVE_GROWING, "archive_growing", WARNING, IN_REMARKS) \
	ROW(BACKUP_FAILED, "backup_failed", WARNING, IN_REMARKS) \
	ROW(BACKUP_OVERDUE, "backup_overdue", FAULT, IN_REMARKS) \
	ROW(BACKUP_NEEDED, "backup_needed", WARNING, IN_REMARKS) \
	ROW(BACKUP_PROOF_FAILED, "backup_proof_failed", FAULT, IN_REMARKS) \
	ROW(BACKUP_UNPROVEN, "backup_unproven", WARNING, IN_REMARKS) \
	ROW(BACKUP_STORAGE, "backup_storage", FAULT, IN_REMARKS) \
	ROW(REPLAY_BLOCKED, "replay_blocked", NOTE, IN_BARE_REMARKS) \
	ROW(RESTART_PENDING, "restart_pending", NOTE, IN_BARE_REMARKS) \
	ROW(KEEPER_LOGIN, "keeper_login", WARNING, IN_BARE_REMARKS) \
	ROW(UNLIKE_PRIMARY, "unlike_primary", NOTE, IN_BARE_REMARKS) \
	ROW(RULES_DIFFER, "rules_differ", WARNING, IN_REMARKS) \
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
	ROW(REGION_NO_PRIMARY, "region_no_primary", WARNING, IN_REGION) \
	ROW(REGION_REPLACED, "region_replaced", WARNING, IN_REGION) \
	ROW(REGION_LAGS, "region_lags", WARNING, IN_REGION) \
	ROW(REGION_KEY, "region_key", FAULT, IN_REGION) \
	ROW(REGION_UNSIGNED, "region_unsigned", FAULT, IN_REGION) \
	ROW(REGION_NOTICE_REFUSED, "region_notice_refused", FAULT, IN_REGION) \
	ROW(REGION_FILTER_WEAK, "region_filter_weak", FAULT, IN_REGION) \
	ROW(REGION_NODE_UNTRUSTED, "region_node_untrusted", WARNING, IN_REGION) \
	ROW(REGION_WAL_KEPT, "region_wal_kept", WARNING, IN_REGION) \
	ROW(REGION_SHARED_NAME, "region_shared_name", WARNING, IN_REGION) \
	/* Checks of the keepers. */ \
	ROW(KEEPER_SILENT, "keeper_silent", FAULT, IN_CHECK_RULES) \
	ROW(SHARED_NAME, "shared_name", FAULT, IN_CHECK_RULES) \
	ROW(MIXED_RELEASES, "mixed_releases", NOTE, IN_CHECK_RULES) \
	ROW(RESTRICTION_PENDING, "restriction_pending", WARNING, IN_CHECK_RULES) \
	ROW(UNKNOWN_NODE_NAME, "unknown_node_name", WARNING, IN_CHECK_RULES) \
	ROW(PAIR_SYNC_LEAST, "pair_sync_least", WARNING, IN_CHECK_RULES) \
	ROW(ONE_SYNC_STANDBY, "one_sync_standby", NOTE, IN_CHECK_RULES) \
	ROW(REPLAY_PAUSED, "replay_paused", WARNING, IN_CHECK_RULES) \
	ROW(RECOVERY_SLOT, "recovery_slot", FAULT, IN_CHECK_RULES) \
	/* Checks of the host. */ \
	ROW(PROGRAM_MISSING, "program_missing", FAULT, IN_CHECK_RULES) \
	ROW(PROGRAM_SLOW, "program_slow", WARNING, IN_CHECK_RULES) \
	ROW(VERSION_UNKNOWN, "version_unknown", WARNING, IN_CHECK_RULES) \
	ROW(PACEMAKER_TOO_OLD, "pacemaker_too_old", FAULT, IN_CHECK_RULES) \
	ROW(ROOT_ENVIRONMENT, "root_environment", WARNING, IN_CHECK_RULES) \
	ROW(OOM_POLICY, "oom_policy", WARNING, IN_CHECK_RULES) \
	ROW(PROCESSOR_FLAG, "processor_flag", WARNING, IN_CHECK_RULES) \
	ROW(REMOVE_IPC, "remove_ipc", FAULT, IN_CHECK_RULES) \
	ROW(REMOVE_IPC_UNSET, "remove_ipc_unset", WARNING, IN_CHECK_RULES) \
	ROW(NO_PACKET_USER, "no_packet_user", FAULT, IN_CHECK_RULES) \
	ROW(NO_FIREWALL, "no_firewall", NOTE, IN_CHECK_RULES) \
	ROW(PCSD_OPEN, "pcsd_open", WARNING, IN_CHECK_RULES) \
	ROW(CLOCK, "clock", WARNING, IN_CHECK_RULES) \
	ROW(METRICS_TIMER, "metrics_timer", WARNING, IN_CHECK_RULES) \
	ROW(BACKUP_CRON, "backup_cron", WARNING, IN_CHECK_RULES) \
	ROW(COROSYNC_OLD_OPTIONS, "corosync_old_options", WARNING, IN_CHECK_RULES) \
	ROW(CLUSTER_NOT_AT_BOOT, "cluster_not_at_boot", WARNING, IN_CHECK_RULES) \
	ROW(DEVICE_NOT_AT_BOOT, "device_not_at_boot", WARNING, IN_CHECK_RULES) \
	ROW(KEEPER_NOT_AT_BOOT, "keeper_not_at_boot", WARNING, IN_CHECK_RULES) \
	ROW(DISK_READ_ONLY, "disk_read_only", FAULT, IN_CHECK_RULES) \
	ROW(DISK_FULL, "disk_full", FAULT, IN_CHECK_RULES) \
	ROW(DISK_NEARLY_FULL, "disk_nearly_full", WARNING, IN_CHECK_RULES) \
	ROW(SOFT_LEASE, "soft_lease", NOTE, IN_CHECK_RULES) \
	ROW(SOFT_LEASE_ALONE, "soft_lease_alone", WARNING, IN_CHECK_RULES) \
	ROW(NO_WATCHDOG, "no_watchdog", FAULT, IN_CHECK_RULES) \
	ROW(WATCHDOG_ABSENT, "watchdog_absent", WARNING, IN_CHECK_RULES) \
	ROW(WATCHDOG_UNFIT, "watchdog_unfit", FAULT, IN_CHECK_RULES) \
	ROW(WATCHDOG_AFTER_BOOT, "watchdog_after_boot", FAULT, IN_CHECK_RULES) \
	ROW(WATCHDOG_NUMBER, "watchdog_number", WARNING, IN_CHECK_RULES) \
	ROW(WATCHDOG_NOWAYOUT, "watchdog_nowayout", NOTE, IN_CHECK_RULES) \
	ROW(WATCHDOG_EARLY, "watchdog_early", NOTE, IN_CHECK_RULES) \
	ROW(LEASE_TOO_SHORT, "lease_too_short", FAULT, IN_CHECK_RULES) \
	ROW(NODE_UNCHECKED, "node_unchecked", WARNING, IN_CHECK_RULES) \
	ROW(NODE_SKIPPED, "node_skipped", NOTE, IN_CHECK_RULES) \
	/* Checks of Corosync. */ \
	ROW(NO_CLUSTER, "no_cluster", FAULT, IN_CHECK_RULES) \
	ROW(COROSYNC_SILENT, "corosync_silent", FAULT, IN_CHECK_RULES) \
	ROW(COROSYNC_INVALID, "corosync_invalid", FAULT, IN_CHECK_RULES) \
	ROW(COROSYNC_UNENCRYPTED, "corosync_unencrypted", WARNING, IN_CHECK_RULES) \
	ROW(SINGLE_LINK, "single_link", NOTE, IN_CHECK_RULES) \
	ROW(PACKET_LOSS_TIMERS, "packet_loss_timers", NOTE, IN_CHECK_RULES) \
	ROW(NAMELESS_NODES, "nameless_nodes", FAULT, IN_CHECK_RULES) \
	ROW(REUSED_NODE_ID, "reused_node_id", FAULT, IN_CHECK_RULES) \
	ROW(NODE_AWAITED, "node_awaited", FAULT, IN_CHECK_RULES) \
	ROW(NO_VOTE_PROVIDER, "no_vote_provider", FAULT, IN_CHECK_RULES) \
	ROW(NODE_VOTES, "node_votes", FAULT, IN_CHECK_RULES) \
	ROW(EXPECTED_VOTES, "expected_votes", FAULT, IN_CHECK_RULES) \
	ROW(QUORUM_OPTION, "quorum_option", FAULT, IN_CHECK_RULES) \
	ROW(WAIT_FOR_ALL, "wait_for_all", WARNING, IN_CHECK_RULES) \
	ROW(PAIR_WITHOUT_DEVICE, "pair_without_device", FAULT, IN_CHECK_RULES) \
	ROW(EVEN_WITHOUT_DEVICE, "even_without_device", WARNING, IN_CHECK_RULES) \
	ROW(DEVICE_VOTES, "device_votes", FAULT, IN_CHECK_RULES) \
	ROW(DEVICE_SURPLUS_VOTE, "device_surplus_vote", WARNING, IN_CHECK_RULES) \
	ROW(DEVICE_INVALID, "device_invalid", FAULT, IN_CHECK_RULES) \
	ROW(DEVICE_HINT, "device_hint", WARNING, IN_CHECK_RULES) \
	ROW(DEVICE_SILENT, "device_silent", FAULT, IN_CHECK_RULES) \
	ROW(SYNC_TIMEOUT, "sync_timeout", WARNING, IN_CHECK_RULES) \
	ROW(GATEWAY_RELAY, "gateway_relay", WARNING, IN_CHECK_RULES) \
	ROW(GATEWAY_UNKNOWN, "gateway_unknown", WARNING, IN_CHECK_RULES) \
	ROW(SBD_TIMEOUT, "sbd_timeout", FAULT, IN_CHECK_RULES) \
	ROW(SBD_BELOW_TOLERANCE, "sbd_below_tolerance", WARNING, IN_CHECK_RULES) \
	ROW(TIMERS_DIFFER, "timers_differ", WARNING, IN_CHECK_RULES) \
	ROW(TIMEOUT_SHORT, "timeout_short", WARNING, IN_CHECK_RULES) \
	ROW(GATE_TIMEOUT, "gate_timeout", WARNING, IN_CHECK_RULES) \
	ROW(TIMEOUTS_UNKNOWN, "timeouts_unknown", WARNING, IN_CHECK_RULES) \
	ROW(TOLERANCE_VIRTUAL, "tolerance_virtual", NOTE, IN_CHECK_RULES) \
	ROW(STALL, "stall", NOTE, IN_CHECK_RULES) \
	/* Checks of Pacemaker. */ \
	ROW(PACEMAKER_SILENT, "pacemaker_silent", FAULT, IN_CHECK_RULES) \
	ROW(TOO_MANY_RESOURCES, "too_many_resources", WARNING, IN_CHECK_RULES) \
	ROW(NO_DATABASE, "no_database", FAULT, IN_CHECK_RULES) \
	ROW(FENCING_OFF, "fencing_off", FAULT, IN_CHECK_RULES) \
	ROW(NO_FENCING_DEVICE, "no_fencing_device", FAULT, IN_CHECK_RULES) \
	ROW(MAINTENANCE_MODE, "maintenance_mode", WARNING, IN_CHECK_RULES) \
	ROW(NO_QUORUM_IGNORED, "no_quorum_ignored", FAULT, IN_CHECK_RULES) \
	ROW(LOAD_THRESHOLD, "load_threshold", NOTE, IN_CHECK_RULES) \
	ROW(TRANSITION_DELAY, "transition_delay", NOTE, IN_CHECK_RULES) \
	ROW(COMMAND_INTERRUPTED, "command_interrupted", WARNING, IN_CHECK_RULES) \
	ROW(LEFTOVER_CONSTRAINT, "leftover_constraint", WARNING, IN_CHECK_RULES) \
	ROW(INVALID_PARAMETER, "invalid_parameter", FAULT, IN_CHECK_RULES) \
	ROW(NOT_PROMOTABLE, "not_promotable", FAULT, IN_CHECK_RULES) \
	ROW(MONITOR_MISSING, "monitor_missing", FAULT, IN_CHECK_RULES) \
	ROW(PROMOTE_ON_FAIL, "promote_on_fail", NOTE, IN_CHECK_RULES) \
	ROW(VIP_CONSTRAINT, "vip_constraint", FAULT, IN_CHECK_RULES) \
	ROW(VIP_IS_OWN_ADDRESS, "vip_is_own_address", FAULT, IN_CHECK_RULES) \
	ROW(VIP_FAILED, "vip_failed", FAULT, IN_CHECK_RULES) \
	/* Checks of the database. */ \
	ROW(DATABASE_UNFIT, "database_unfit", FAULT, IN_CHECK_RULES) \
	ROW(GS_CTL_FAILS, "gs_ctl_fails", FAULT, IN_CHECK_RULES) \
	ROW(OPENGAUSS_TOO_OLD, "opengauss_too_old", FAULT, IN_CHECK_RULES) \
	ROW(NO_VERSION_FILE, "no_version_file", WARNING, IN_CHECK_RULES) \
	ROW(SETTINGS_UNREADABLE, "settings_unreadable", FAULT, IN_CHECK_RULES) \
	ROW(SETTINGS_REFUSED, "settings_refused", FAULT, IN_CHECK_RULES) \
	ROW(SETTING_REPLACED, "setting_replaced", WARNING, IN_CHECK_RULES) \
	ROW(SETTING_HARMFUL, "setting_harmful", FAULT, IN_CHECK_RULES) \
	ROW(SETTING_RISKY, "setting_risky", WARNING, IN_CHECK_RULES) \
	ROW(SETTING_ADVISED, "setting_advised", NOTE, IN_CHECK_RULES) \
	ROW(ASYNCHRONOUS_SESSIONS, "asynchronous_sessions", WARNING, IN_CHECK_RULES) \
	ROW(HOT_STANDBY_CONFLICT, "hot_standby_conflict", FAULT, IN_CHECK_RULES) \
	ROW(HOT_STANDBY_OFF, "hot_standby_off", NOTE, IN_CHECK_RULES) \
	ROW(CRASH_REPORT_OFF, "crash_report_off", WARNING, IN_CHECK_RULES) \
	ROW(PORT_CHANGES, "port_changes", WARNING, IN_CHECK_RULES) \
	ROW(VIP_NOT_LISTENED, "vip_not_listened", WARNING, IN_CHECK_RULES) \
	ROW(NO_PEERS, "no_peers", FAULT, IN_CHECK_RULES) \
	ROW(PEERS_MISSING, "peers_missing", WARNING, IN_CHECK_RULES) \
	ROW(PEER_NOT_TRUSTED, "peer_not_trusted", FAULT, IN_CHECK_RULES) \
	ROW(ARCHIVE_WITHOUT_TARGET, "archive_without_target", WARNING, IN_CHECK_RULES) \
	ROW(ARCHIVE_SILENT, "archive_silent", WARNING, IN_CHECK_RULES) \
	ROW(ARCHIVE_FOREIGN, "archive_foreign", FAULT, IN_CHECK_RULES) \
	ROW(ARCHIVE_UNLIMITED, "archive_unlimited", WARNING, IN_CHECK_RULES) \
	ROW(BACKUP_EXPOSED, "backup_exposed", WARNING, IN_CHECK_RULES) \
	ROW(REPLAY_TARGET_LITE, "replay_target_lite", FAULT, IN_CHECK_RULES) \
	ROW(REPLAY_SLOW, "replay_slow", NOTE, IN_CHECK_RULES) \
	ROW(SLOT_LOG_OFF, "slot_log_off", NOTE, IN_CHECK_RULES) \
	ROW(SOCKET_MISSING, "socket_missing", WARNING, IN_CHECK_RULES) \
	ROW(FILE_MISSING, "file_missing", WARNING, IN_CHECK_RULES) \
	ROW(LOG_UNLIMITED, "log_unlimited", NOTE, IN_CHECK_RULES) \
	ROW(UPGRADE_UNFINISHED, "upgrade_unfinished", WARNING, IN_CHECK_RULES) \
	ROW(UPGRADE_INVALID, "upgrade_invalid", FAULT, IN_CHECK_RULES) \
	ROW(FOREIGN_UPGRADE, "foreign_upgrade", WARNING, IN_CHECK_RULES) \
	ROW(OLD_WORKING_VERSION, "old_working_version", FAULT, IN_CHECK_RULES) \
	ROW(CATALOG_OLD, "catalog_old", WARNING, IN_CHECK_RULES) \
	/* Checks of access. */ \
	ROW(LOCAL_LOGIN, "local_login", WARNING, IN_CHECK_RULES) \
	ROW(LOCAL_LOGIN_BY_VIP, "local_login_by_vip", WARNING, IN_CHECK_RULES) \
	ROW(SOCKET_PERMISSIONS, "socket_permissions", FAULT, IN_CHECK_RULES) \
	ROW(KEPT_COPY_OPEN, "kept_copy_open", FAULT, IN_CHECK_RULES) \
	ROW(STATUS_GROUP, "status_group", NOTE, IN_CHECK_RULES) \
	ROW(PROGRAM_WRITABLE, "program_writable", WARNING, IN_CHECK_RULES) \
	ROW(STRANGER_TRUSTED, "stranger_trusted", WARNING, IN_CHECK_RULES) \
	ROW(REPLICATION_PORT_OPEN, "replication_port_open", WARNING, IN_CHECK_RULES) \
	ROW(REPLICATION_HOSTS, "replication_hosts", NOTE, IN_CHECK_RULES) \
	ROW(LOCAL_PORT_OPEN, "local_port_open", FAULT, IN_CHECK_RULES) \
	ROW(THREAD_POOL_RISK, "thread_pool_risk", FAULT, IN_CHECK_RULES) \
	/* Checks of the second region. */ \
	ROW(REGION_DENIES, "region_denies", WARNING, IN_CHECK_RULES) \
	ROW(REGION_UUID_DIFFERS, "region_uuid_differs", FAULT, IN_CHECK_RULES) \
	ROW(REGION_NO_UUID, "region_no_uuid", WARNING, IN_CHECK_RULES) \
	ROW(REGION_UNENCRYPTED, "region_unencrypted", NOTE, IN_CHECK_RULES) \
	ROW(REGION_KEY_IN_DATA, "region_key_in_data", WARNING, IN_CHECK_RULES) \
	ROW(REGION_SETTING_DIFFERS, "region_setting_differs", WARNING, IN_CHECK_RULES) \
	ROW(REGION_NODE_NAME, "region_node_name", WARNING, IN_CHECK_RULES) \
	ROW(REGION_TABLESPACE_NAME, "region_tablespace_name", FAULT, IN_CHECK_RULES) \
	/* The end of the table. */
/* clang-format on */

#endif
