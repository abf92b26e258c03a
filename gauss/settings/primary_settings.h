/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * primary_settings.h - the settings of the primary's node that a node needs to
 * build its first standby, and how they are cut into messages.
 *
 * Small settings travel in one message. Larger ones travel in pieces, which the
 * new node requests one by one, so that Corosync never has a queue of them and
 * no keeper holds more than one.
 */
#ifndef GAUSS_SETTINGS_PRIMARY_SETTINGS_H
#define GAUSS_SETTINGS_PRIMARY_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "gauss/programs/installation.h"
#include "gauss/settings/conf_file.h"
#include "lib/account.h"

struct why;

#define PRIMARY_SETTINGS_CONF_MAX  8192
#define PRIMARY_SETTINGS_HBA_MAX   6144
#define PRIMARY_SETTINGS_PIECE_MAX 12288

struct primary_files {
	char owner[ACCOUNT_NAME_MAX]; /* OS user */
	char version[16];             /* content of PG_VERSION */
	/* Both files, without comments. The first lines of conf can name the
	 * release of openGauss and the system identifier. */
	char conf[CONF_FILE_MAX];
	char hba[CONF_FILE_HBA_MAX];
	uint32_t nreceived, mark; /* of the pieces so far */
};

enum piece_kind {
	PIECE_NONE,    /* all messages of release 0.5.0 */
	PIECE_WANTED,  /* a request whose sender accepts pieces */
	PIECE_TEXT,    /* an answer with a piece of one file */
	PIECE_REFUSED, /* an answer whose text is the reason */
};

/* Positions count through postgresql.conf, then through pg_hba.conf. */
struct settings_piece {
	enum piece_kind kind;
	uint32_t offset;
	uint32_t nconf, nhba; /* the lengths of the files */
	uint32_t mark;        /* their hash, to detect a change on the way */
	char text[PRIMARY_SETTINGS_PIECE_MAX];
};

/* One message. */
struct primary_settings {
	char owner[ACCOUNT_NAME_MAX]; /* "": this is a request */
	char version[16];
	/* As in struct primary_files; empty if there is a piece. */
	char conf[PRIMARY_SETTINGS_CONF_MAX];
	char hba[PRIMARY_SETTINGS_HBA_MAX];
	struct settings_piece piece;
};

/* Answers a request for this offset, from this node's copies of the last good
 * run (last_run.h). Refuses if a file in datadir exceeds its limit. Returns
 * false if there are no copies yet. */
bool primary_settings_read(const char *resource, const char *datadir,
    const char *gausshome, uint32_t offset,
    struct primary_settings *ret_settings);

/* Makes the message with all of the files if they fit, otherwise with the piece
 * at this offset. Pure. */
void primary_settings_cut(const struct primary_files *files, uint32_t offset,
    struct primary_settings *ret_settings);

/* Adds an answer to the files, and returns true if they are complete. Otherwise
 * files->nreceived is the offset to request next; it is 0 again if the
 * primary's files have changed. Pure. */
bool primary_settings_collect(
    struct primary_files *files, const struct primary_settings *settings);

/* Returns false if the primary has not named its release. Pure. */
bool primary_settings_release(
    const char *conf, char ret_name[RELEASE_NAME_MAX]);

/* Returns true if both system identifiers are known, and differ. Pure. */
bool primary_settings_name_other_database(const char *conf, uint64_t own);

/* Removes blank lines and comments. Returns false if the result does not fit.
 * Pure. */
bool primary_settings_strip(const char *text, char *ret_text, size_t size);

/*
 * These derive the files of a new standby from the primary's. Pure.
 */

#define STANDBY_SETTINGS_ADDRESSES_MAX 64

/* The node on which the standby is created. */
struct standby_node {
	const char *name; /* its application_name */
	unsigned naddresses;
	char addresses[STANDBY_SETTINGS_ADDRESSES_MAX][64];
};

/* Returns true if replconninfo has local addresses, and this node has none of
 * them, as on a clone of another node. */
bool primary_settings_are_of_other_host(
    const char *conf, const struct standby_node *node);

/*
 * Swaps the sides of the primary's replconninfo for this node, and makes this
 * node the local side of the others. Returns false and sets *why if no
 * replconninfo has an address of this node.
 */
bool primary_settings_adapt(const char *conf, const struct standby_node *node,
    char *ret_conf, size_t size, struct why *why);

/*
 * Copies the primary's pg_hba.conf, with a rule that trusts the owner from this
 * node's address in conf. The primary of a pair names a replaced node in
 * replconninfo before it trusts it again. Returns false if it does not fit.
 */
bool primary_settings_adapt_hba(const char *conf, const char *hba,
    const char *owner, const struct standby_node *node, char *ret_hba,
    size_t size);

#endif
