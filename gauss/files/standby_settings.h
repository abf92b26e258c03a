/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * standby_settings.h - derives the postgresql.conf of a new standby from the
 * primary's. Pure.
 */
#ifndef GAUSS_FILES_STANDBY_SETTINGS_H
#define GAUSS_FILES_STANDBY_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>

struct why;

#define STANDBY_SETTINGS_ADDRESSES_MAX 64

/* The node on which the standby is created. */
struct standby_node {
	const char *name; /* its application_name */
	unsigned naddresses;
	char addresses[STANDBY_SETTINGS_ADDRESSES_MAX][64];
};

/*
 * Swaps the sides of the primary's replconninfo for this node, and makes this
 * node the local side of the others. Returns false and sets *why if no
 * replconninfo has an address of this node.
 */
bool standby_settings_make(const char *conf, const struct standby_node *node,
    char *ret_conf, size_t size, struct why *why);

/*
 * Copies the primary's pg_hba.conf, with a rule that trusts the owner from this
 * node's address in conf. The primary of a pair names a replaced node in
 * replconninfo before it trusts it again. Returns false if it does not fit.
 */
bool standby_settings_make_hba(const char *conf, const char *hba,
    const char *owner, const struct standby_node *node, char *ret_hba,
    size_t size);

#endif
