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
	/*
	 * postgresql.conf and pg_hba.conf, without comments. The first lines of
	 * conf can name the openGauss version and the system identifier.
	 */
	char conf[CONF_FILE_MAX];
	char hba[CONF_FILE_HBA_MAX];
	/* Bytes of the files received so far, and the hash of both files. */
	uint32_t nreceived, mark;
};

enum piece_kind {
	/* The message neither carries nor requests a piece of a file. */
	PIECE_NONE,
	/* A request from a node that accepts the files in pieces. */
	PIECE_WANTED,
	PIECE_TEXT,    /* an answer with a piece of one file */
	PIECE_REFUSED, /* the primary refuses, and `text` is the reason */
};

/*
 * A piece of the primary's postgresql.conf or pg_hba.conf. `offset` counts as
 * if pg_hba.conf were appended to postgresql.conf.
 */
struct settings_piece {
	enum piece_kind kind;
	uint32_t offset;
	uint32_t nconf, nhba; /* the lengths of the files */
	uint32_t mark; /* the files' hash, to detect a change between pieces */
	char text[PRIMARY_SETTINGS_PIECE_MAX];
};

/* A request for the primary's files, or the reply to it. */
struct primary_settings {
	/* The database's OS user; "" marks a request. */
	char owner[ACCOUNT_NAME_MAX];
	char version[16];
	/*
	 * The whole files, as in struct primary_files. Both are empty if the
	 * message carries a piece instead.
	 */
	char conf[PRIMARY_SETTINGS_CONF_MAX];
	char hba[PRIMARY_SETTINGS_HBA_MAX];
	struct settings_piece piece;
};

/*
 * Builds the reply to another node's request for the configuration files from
 * this offset on. Uses the copies that this node stored while its database ran
 * well (last_run.h), and returns false if there are none. The reply is a
 * refusal if a file in datadir is too large.
 */
bool primary_settings_read(const char *resource, const char *datadir,
    const char *gausshome, uint32_t offset,
    struct primary_settings *ret_settings);

/*
 * Builds a message with both configuration files if they fit into it, otherwise
 * with the piece at this offset. Pure.
 */
void primary_settings_cut(const struct primary_files *files, uint32_t offset,
    struct primary_settings *ret_settings);

/*
 * Adds a reply from the primary to *files, and returns true if both files are
 * then complete. Otherwise files->nreceived is the offset to request next; it
 * is 0 again if the primary's files have changed. Pure.
 */
bool primary_settings_collect(
    struct primary_files *files, const struct primary_settings *settings);

/*
 * Reads the primary's openGauss version from the first line of the
 * postgresql.conf that it has sent. Returns false if that line is missing.
 * Pure.
 */
bool primary_settings_release(
    const char *conf, char ret_name[RELEASE_NAME_MAX]);

/*
 * Returns true if the system identifier that the primary has sent in `conf`
 * differs from this node's (`own`), and both are known. Pure.
 */
bool primary_settings_name_other_database(const char *conf, uint64_t own);

/* Removes blank lines and comments. Returns false if the result does not fit.
 * Pure. */
bool primary_settings_strip(const char *text, char *ret_text, size_t size);

/*
 * The functions below derive the configuration files of a new standby from the
 * primary's. Pure.
 */

#define STANDBY_SETTINGS_ADDRESSES_MAX 64

/* The node on which the standby is created. */
struct standby_node {
	const char *name; /* its application_name */
	unsigned naddresses;
	char addresses[STANDBY_SETTINGS_ADDRESSES_MAX][64];
};

/*
 * Returns true if the replconninfo settings in `conf` name local addresses, but
 * this node has none of them, as on a clone of another node.
 */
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
 * this node's address in conf. The primary's file may lack that rule: in a
 * cluster of two nodes, the primary lists a replaced node in replconninfo
 * before its pg_hba.conf trusts that node again. Returns false if the result
 * does not fit.
 */
bool primary_settings_adapt_hba(const char *conf, const char *hba,
    const char *owner, const struct standby_node *node, char *ret_hba,
    size_t size);

#endif
