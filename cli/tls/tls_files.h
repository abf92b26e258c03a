/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tls_files.h - a node's files for TLS, and the remote commands that read and
 * write them. They are equal on all nodes, and lie outside of the data
 * directory, so that no rebuild, backup or restore touches them.
 */
#ifndef CLI_TLS_TLS_FILES_H
#define CLI_TLS_TLS_FILES_H

#include <stdbool.h>

struct envelope_command;

/* These formats take the name of the database's resource. */
#define TLS_DIRECTORY "/etc/gaussha/tls/%s"
/* ssl_cert_file and ssl_key_file: one file, so that a rename replaces both. */
#define TLS_SERVER_FILE TLS_DIRECTORY "/server.pem"
/* The authority's certificate without its key, for the clients. */
#define TLS_CLIENTS_FILE TLS_DIRECTORY "/ca.crt"

#define TLS_PATH_MAX 128

/* The arguments and the reply of both commands. */
struct tls_files {
	const char *database;
	const char *owner; /* the user who runs the server */
	/* Identities as in authority.h; "" if missing or unusable. */
	const char *server, *authority;
};

/* A node that lacks the owner's account cannot run the database, and gets no
 * key: the first command replies with no owner, and the second writes nothing.
 */
extern const struct envelope_command tls_files_read_command,
    tls_files_write_command;
extern const struct json_table tls_files_table;

/* Returns true if gaussha tls has given this node a certificate. */
bool tls_files_exist(const char *database);

#endif
