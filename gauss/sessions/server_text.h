/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_text.h - interprets messages and names that openGauss sends as text.
 */
#ifndef GAUSS_SESSIONS_SERVER_TEXT_H
#define GAUSS_SESSIONS_SERVER_TEXT_H

#include <stdbool.h>
#include <stddef.h>

#include "gauss/sessions/session.h"

/* Returns true if the text begins with five characters that look like a
 * SQLSTATE. */
bool server_text_is_sqlstate(const char *text);

/*
 * Determines why a connection failed. message is libpq's error at verbosity
 * "verbose", which includes the SQLSTATE; libpq has no function that returns it
 * for a failed connection.
 */
enum session_failure server_text_failure(const char *message);

/* Returns true if the message means that pg_hba.conf requires a password from
 * this user, or rejects the user. */
bool server_text_want_password(const char *message);

/* Returns true for a verbose warning with which ANALYZE VERIFY reports damage.
 */
bool server_text_is_damage(const char *message);

/* Returns true if a login has failed because of a damaged database. */
bool server_text_is_damaged_login(const char *message);

/*
 * Shortens an error message of libpq to one line for users, without libpq's
 * prefix, the SQLSTATE and the source location. Truncates it to size.
 */
void server_text_sentence(const char *message, char *ret_text, size_t size);

/*
 * Extracts "node1" from "WalSender to Standby[node1]"; a text without brackets
 * is the name itself. Returns false for a walsender that does not serve a
 * standby but a build, and for a name that does not fit.
 */
bool server_text_standby(const char *application_name, char ret_name[64]);

/* Extracts "10.0.0.1" from a walreceiver's channel,
 * "10.0.0.2:41390<--10.0.0.1:15401". Returns "" if there is none. */
void server_text_upstream(const char *channel, char ret_address[64]);

#endif
