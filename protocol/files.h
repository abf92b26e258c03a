/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * files.h - the name of every file that GaussHA stores, and the format of the
 * binary ones. doc/developers/protocol.md says who writes each, and what it
 * means if it is missing or damaged.
 *
 * The first word of a macro is the directory. A file with a SUFFIX belongs to
 * one database, and is named DATABASE.SUFFIX. After a PREFIX follows a value.
 */
#ifndef PROTOCOL_FILES_H
#define PROTOCOL_FILES_H

#include "lib/field.h"

/* In OWN_DIRECTORY_STATE. */
#define STATE_FILE_ACCESS              "local-access"
#define STATE_FILE_CLUSTER_NAME        "cluster-name"
#define STATE_FILE_FENCINGS            "fencings"
#define STATE_FILE_HOSTS               "node-addresses"
#define STATE_FILE_LEFT_OUT            "left-out"
#define STATE_FILE_PREPARED            "prepared"
#define STATE_FILE_READDRESS           "readdress"
#define STATE_FILE_REMOVAL             "unfinished-remove"
#define STATE_FILE_RESTRICT_PCSD       "restrict-pcsd"
#define STATE_FILE_ROSTER              "roster"
#define STATE_FILE_STALL               "longest-stall"
#define STATE_FILE_SURVIVAL            "unfinished-survive"
#define STATE_FILE_VOID                "void"
#define STATE_SUFFIX_BEFORE_SET        "before-set.conf"
#define STATE_SUFFIX_CONF              "postgresql.conf"
#define STATE_SUFFIX_ENDING            "ending"
#define STATE_SUFFIX_ENVIRONMENT       "environment"
#define STATE_SUFFIX_EXPORTED          "told"
#define STATE_SUFFIX_HBA               "pg_hba.conf"
#define STATE_SUFFIX_HISTORY           "history"
#define STATE_SUFFIX_LAST_RUN          "last-run"
#define STATE_SUFFIX_OWNER             "owner"
#define STATE_SUFFIX_PARAMS            "params"
#define STATE_SUFFIX_RECORD            "record"
#define STATE_SUFFIX_SETTINGS_BEFORE   "settings-before"
#define STATE_SUFFIX_SETTINGS_RESTORED "settings-restored"
#define STATE_SUFFIX_SIGNED            "signed"
#define STATE_SUFFIX_STARTED           "started"
#define STATE_SUFFIX_UNTRIED           "untried"
#define STATE_SUFFIX_WATERMARK         "watermark"

/* In OWN_DIRECTORY_RUN. */
#define RUN_FILE_ADDRESSES      "addresses"
#define RUN_FILE_ADDRESS_OWNERS "address-databases"
#define RUN_FILE_FENCED         "fenced"
#define RUN_FILE_LEASE          "lease"
#define RUN_FILE_LOCK           "nodes.lock"
#define RUN_FILE_PCS            "pcs-version"
#define RUN_FILE_SOCKET         "keeper.socket"
#define RUN_FILE_TRIAL          "passed-trial"
#define RUN_FILE_WATCHDOG       "watchdog"
#define RUN_PREFIX_CONNECTIONS  "connections-"
#define RUN_PREFIX_VIP          "vip-"
#define RUN_SUFFIX_ALERTS       "alerts"
#define RUN_SUFFIX_DEFECT       "defect"
#define RUN_SUFFIX_DEGRADED     "degraded"
#define RUN_SUFFIX_ENDING_READ  "ending-read"
#define RUN_SUFFIX_FALLBACK     "fallback"
#define RUN_SUFFIX_NOTE         "monitor-note"
#define RUN_SUFFIX_PERMIT       "permit"
#define RUN_SUFFIX_REGISTERED   "registered"
#define RUN_SUFFIX_RELEASE      "release"
#define RUN_SUFFIX_REPAIRER     "repairer"
#define RUN_SUFFIX_RESTART      "restart"
#define RUN_SUFFIX_STATE        "state"

/* In a data directory, or a kept copy of one. */
#define DATA_FILE_ALONE       "gaussha.alone"
#define DATA_FILE_ASYNC       "gaussha.async"
#define DATA_FILE_COPY_HBA    "gaussha-copy.hba"
#define DATA_FILE_DAMAGED     "gaussha.damaged"
#define DATA_FILE_INCARNATION "gaussha.incarnation"
#define DATA_FILE_MADE        "gaussha.made"
#define DATA_FILE_NEW         "gaussha.new"
#define DATA_FILE_RESTORED    "gaussha.restored"
#define DATA_FILE_RESTORED_TO "gaussha.restored-to"
#define DATA_FILE_TARGET      "gaussha.target"
#define DATA_FILE_UNLOGGED    "gaussha.unlogged"

/* On the backups' storage. */
#define STORAGE_FILE_LOCK       ".gaussha-lock"
#define STORAGE_FILE_OWNER      ".gaussha-owner"
#define STORAGE_FILE_PROOF      "gaussha-proof"
#define STORAGE_PREFIX_DATABASE ".gaussha-database-"
#define STORAGE_PREFIX_DELETED  ".gaussha-deleted-"
#define STORAGE_PREFIX_PROMOTED ".gaussha-promoted-"
#define STORAGE_PREFIX_RESTORED ".gaussha-restored-"

/* The files whose format is a table. */
enum stored_id {
	STORED_RECORD,
	STORED_HISTORY,
	STORED_EXPORTED,
	STORED_WATERMARK,
	STORED_ENDING,
	STORED_UNTRIED,
	STORED_FALLBACK,
	STORED_NOTE,
	STORED_FENCINGS,
	STORED_ROSTER,
	STORED_ACCESS,
	STORED_IDS,
};

extern const struct stored_file {
	const char *name; /* or suffix */
	struct field_format format;
} stored_files[STORED_IDS];

/* In all of these, `database` is NULL for a file of the whole node. */

#define FILES_NAME_MAX 128
const char *files_name(
    enum stored_id id, const char *database, char ret_name[FILES_NAME_MAX]);

/* As fields_encode() and fields_decode_bytes(). */
#define FILES_PUT(buf, size, database, id, value)                              \
	fields_encode(FILES_FORMAT(id, value), buf, size, database, value)
#define FILES_GET(bytes, nbytes, database, id, ret_value)                      \
	fields_decode_bytes(                                                   \
	    FILES_FORMAT(id, ret_value), bytes, nbytes, database, ret_value)
#define FILES_FORMAT(id, value)                                                \
	fields_expect(&stored_files[id].format, sizeof(*(value)))

#endif
