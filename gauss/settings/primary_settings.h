/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * primary_settings.h - sends the primary's configuration files to a node that
 * needs them to create its standby.
 *
 * Small files are sent in one message. Larger ones are sent in pieces, which
 * the new node requests one by one, so that Corosync never has a queue of them
 * and no keeper holds more than one.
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
	/* postgresql.conf and pg_hba.conf, without comments. The first lines of
	 * conf can name openGauss's release and the system identifier. */
	char conf[CONF_FILE_MAX];
	char hba[CONF_FILE_HBA_MAX];
	uint32_t nreceived, mark; /* bytes received so far; the files' hash */
};

enum piece_kind {
	PIECE_NONE,    /* no piece; release 0.5.0 sends only this kind */
	PIECE_WANTED,  /* a request whose sender accepts pieces */
	PIECE_TEXT,    /* an answer with a piece of one file */
	PIECE_REFUSED, /* an answer whose text is the reason */
};

/* A piece of the two files. offset counts as if pg_hba.conf were appended to
 * postgresql.conf. */
struct settings_piece {
	enum piece_kind kind;
	uint32_t offset;
	uint32_t nconf, nhba; /* the lengths of the files */
	uint32_t mark; /* the files' hash, to detect a change between pieces */
	char text[PRIMARY_SETTINGS_PIECE_MAX];
};

/* A request for the primary's files, or the reply to it. */
struct primary_settings {
	char owner[ACCOUNT_NAME_MAX]; /* "": this is a request */
	char version[16];
	/* As in struct primary_files; empty if there is a piece. */
	char conf[PRIMARY_SETTINGS_CONF_MAX];
	char hba[PRIMARY_SETTINGS_HBA_MAX];
	struct settings_piece piece;
};

/* Makes the reply to a request for this offset, from the copies that this node
 * stored while its database ran well (last_run.h). The reply is a refusal if a
 * file in datadir is too large. Returns false without such copies. */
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

/* Reads openGauss's release from the first line of the received conf. Returns
 * false if the primary has not sent it. Pure. */
bool primary_settings_release(
    const char *conf, char ret_name[RELEASE_NAME_MAX]);

/* Returns true if the system identifier in the received conf differs from own,
 * and both are known. Pure. */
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
 * Derives this node's postgresql.conf from the primary's. The replconninfo for
 * this node gets its local and remote sides swapped, and the others get this
 * node as their local side. Returns false and sets *why if no replconninfo has
 * an address of this node.
 */
bool primary_settings_adapt(const char *conf, const struct standby_node *node,
    char *ret_conf, size_t size, struct why *why);

/*
 * Copies the primary's pg_hba.conf, and adds a rule that trusts the owner from
 * this node's address in conf. The rule may be missing because, in a pair, the
 * primary lists a replaced node in replconninfo before it trusts that node
 * again. Returns false if the result does not fit.
 */
bool primary_settings_adapt_hba(const char *conf, const char *hba,
    const char *owner, const struct standby_node *node, char *ret_hba,
    size_t size);

#endif
