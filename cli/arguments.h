/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * arguments.h - parses what follows a subcommand's name: options, from one
 * table for all subcommands, and up to two operands.
 */
#ifndef CLI_ARGUMENTS_H
#define CLI_ARGUMENTS_H

#include <stdbool.h>
#include <stddef.h>

struct subcommand;
struct why;

/* The largest number of operands: one for each node of a cluster. */
#define OPERANDS_MAX 9
/* The largest number of operands that are not nodes, such as settings. */
#define OPERANDS_OTHER_MAX 64

#define ARGUMENTS_VIP_MAX 512
#define POOLERS_MAX       8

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
	bool trial, soft_lease, empty_unlogged, end_archive;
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

/* An option. */
struct argument_row {
	const char *name;  /* "--to" */
	const char *value; /* "NODE"; NULL for a flag */
	const char *brief;
	const char *wanted; /* valid values, for the error message */
	/* If the name has several meanings: the commands in which it has this.
	 */
	const char *commands;
	/* Offset of the option's value in struct arguments. */
	size_t offset;
	/* If not 0, the value is a number from 1 to this. */
	unsigned most;
	/* A regular expression for the whole value; NULL for any text. */
	const char *pattern;
	/* If not NULL, it validates and stores the value. */
	bool (*parse)(struct arguments *arguments, const char *value);
};

/* Returns the next one of the command's options with these names, or NULL.
 * "last" is NULL at first. */
const struct argument_row *arguments_next_option(
    const char *command, const char *names, const struct argument_row *last);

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
