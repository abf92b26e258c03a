/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * arguments.h - parses what follows a subcommand's name: options, from one
 * table for all subcommands, and up to two operands.
 */
#ifndef CLI_ARGUMENTS_H
#define CLI_ARGUMENTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct subcommand;
struct why;

/* The options of all subcommands.  ACCEPTS() converts one to its bit in struct
 * subcommand. */
enum option {
	OPTION_JSON,
	OPTION_WATCH,
	OPTION_COLOR,
	OPTION_TO,
	OPTION_FORCE,
	OPTION_YES,
	OPTION_TIMEOUT,
	OPTION_APPLY,
	OPTION_GATEWAY,
	OPTION_RELAY,
	OPTION_SINGLE_GATEWAY,
	OPTION_OUTPUT,
	OPTION_OFF,
	OPTION_VIP,
	OPTION_UNDO,
	OPTION_DRY_RUN,
	OPTION_DEFAULT,
	OPTION_NODE,
	OPTION_ALL,
	OPTION_FROM,
	OPTION_DATABASE,
	OPTION_ADDR,
	OPTION_PASSWORD_FILE,
	OPTION_DATADIR,
	OPTION_PORT,
	OPTION_ARCHIVE,
	OPTION_SHA256,
	OPTION_COMMIT,
	OPTION_ROLL_BACK,
	OPTION_CATALOG,
	OPTION_ON,
	OPTION_WAIT,
	OPTION_SINCE,
	OPTION_BEGIN,
	OPTION_END,
	OPTION_LOCAL,
	OPTION_STRICT,
	OPTION_UNACCEPT,
	OPTION_LOCAL_ACCESS,
	OPTION_CLUSTER_NAME,
	OPTION_TOLERATE,
	OPTION_SOFT_LEASE,
	OPTION_RESTORE_TO,
	OPTION_TRIAL,
	OPTION_UNPACK,
	OPTION_TABLE,
	OPTION_INTO,
	OPTION_ABANDON,
	OPTION_BACKUPS,
	OPTION_POOLER,
	OPTION_POOLER_WAIT,
	OPTION_EMPTY_UNLOGGED,
	OPTION_EVENTS_FROM,
	OPTION_EVENTS_TO,
	OPTION_KEEP,
	OPTION_AT,
	OPTION_PROOFS,
	OPTION_FULL_EVERY,
	OPTION_ARCHIVE_WITHIN,
	OPTIONS_COUNT,
};

/* The largest number of operands: one for each node of a cluster. */
#define OPERANDS_MAX 9
/* The largest number of operands that are not nodes, such as settings. */
#define OPERANDS_OTHER_MAX 64

#define ARGUMENTS_VIP_MAX 512
#define POOLERS_MAX       8

#define ACCEPTS(option) (UINT64_C(1) << (option))
_Static_assert(OPTIONS_COUNT <= 64, "each option needs a bit of a uint64_t");

struct arguments {
	/*
	 * The first operand. It is "" if not given, and so are the strings
	 * below unless their comment says otherwise.
	 */
	const char *operand;
	const char *second; /* the second operand */
	/* All operands of a subcommand that takes "NODE...". */
	unsigned noperands;
	const char *operands[OPERANDS_OTHER_MAX];
	/* The arguments after "--" of a subcommand that takes a command; ends
	 * with NULL. */
	char *const *command;
	bool json, watch, yes, apply, commit, undo, dry_run;
	const char *to, *force; /* names of nodes */
	const char *on;         /* "primary", "standby" or "any" */
	const char *gateway;    /* the gateways' IP addresses */
	const char *relay;
	bool single_gateway;
	const char *color;  /* "auto" if not given */
	const char *output; /* path of a file */
	const char *off;    /* name of a node */
	/* addresses, separated by blanks */
	char vip[ARGUMENTS_VIP_MAX];
	/* Names of nodes; --from may also name a GaussHA version. */
	const char *node, *from;
	const char *database;
	/* The IP addresses of a node. */
	const char *addr;
	const char *password_file, *datadir, *archive; /* paths */
	/* The port of a new database. */
	unsigned port;
	bool has_port;        /* --port was given */
	const char *sha256;   /* checksum of --archive, in hexadecimal */
	unsigned tolerance_s; /* seconds of --tolerate; 0 if not given */
	unsigned timeout_s;
	unsigned wait_s;                 /* seconds of --wait; 0 if not given */
	const char *since, *begin, *end; /* times as in time_span.h, or NULL */
	bool trial, soft_lease, empty_unlogged;
	const char *backups; /* a path; NULL if not given */
	bool unpack;
	unsigned ntables;
	const char *tables[OPERANDS_OTHER_MAX];
	const char *into; /* a schema, or a table; NULL if not given */
	unsigned npoolers;
	const char *poolers[POOLERS_MAX]; /* connection strings */
	unsigned keep;      /* number of backups to keep; 0 if not given */
	const char *at;     /* a time of day; NULL if not given */
	const char *proofs; /* "on", "off" or a path; NULL if not given */
	unsigned full_days, archive_s; /* 0 if not given */
	bool local, strict, all, to_default;
	const char
	    *local_access; /* "owner", "vip" or "all"; NULL if not given */
	const char *cluster_name; /* NULL if not given */
};

/* argv starts after the subcommand's name.  Returns false and sets *why for a
 * usage error. */
bool arguments_parse(const struct subcommand *subcommand, int argc,
    char *const argv[], struct arguments *ret_arguments, struct why *why);

struct option_text {
	const char *name;  /* "--to" */
	const char *value; /* "NODE"; NULL for a flag */
	const char *brief;
};

const struct option_text *arguments_option_text(enum option option);

/*
 * Returns the first full-width character of a text in UTF-8, or NULL. Sets
 * *ret_narrow to its equivalent in ASCII.
 */
const char *arguments_first_full_width(const char *text, char *ret_narrow);

/*
 * Makes arguments_find_full_width() skip this value of an option, because the
 * command has parsed it. The value must point into argv.
 */
void arguments_mark_understood(const char *value);

/*
 * Returns true if an argument contains a full-width character, as a Chinese
 * keyboard types it. *ret_why then names the first one.
 */
bool arguments_find_full_width(
    int argc, char *const argv[], struct why *ret_why);

#endif
