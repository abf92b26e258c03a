/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * corosync_conf.h - the parser of corosync.conf.  It also edits the text: sets
 * its timers, removes nodes, and adds or removes GaussHA's quorum device. Pure.
 *
 * All other text remains unchanged, including comments and white space.
 */
#ifndef CPG_COROSYNC_CONF_H
#define CPG_COROSYNC_CONF_H

#include <stdbool.h>
#include <stddef.h>

struct tolerance_timers;
struct why;

#define COROSYNC_CONF_MAX 65536
#define CONFIG_MODEL      "gateway" /* the model of GaussHA's quorum device */

struct corosync_conf_device {
	const char *address; /* the gateways, separated by blanks */
	const char *relay;   /* "on" or "off" */
	unsigned timeout_ms, sync_timeout_ms;
	bool is_single; /* the gateway is declared a single device */
};

/* A line "key: value".  key and value are not NUL-terminated. */
struct corosync_conf_entry {
	const char *prefix; /* its sections, such as "nodelist.node.0." */
	const char *key, *value;
	size_t nkey, nvalue;
};

/* Calls add() for each entry.  Nodes and interfaces are numbered from 0, in the
 * order of the file.  Returns false for a syntax error. */
bool corosync_conf_parse(const char *text,
    void (*add)(void *context, const struct corosync_conf_entry *entry),
    void *context);

/*
 * Gets the value of a key such as "quorum.device.model". If the key occurs
 * several times, the last value counts, as in Corosync. Returns false if the
 * key is missing, or its value is too long.
 */
bool corosync_conf_get(
    const char *text, const char *path, char *ret_value, size_t size);

unsigned corosync_conf_count_nodes(const char *text);

/*
 * Adds GaussHA's quorum device: replaces the section quorum.device, sets
 * wait_for_all to 0, and removes two_node and expected_votes. With
 * expected_votes corosync would not start; it counts the nodes in the nodelist
 * instead. Returns false with the reason in why if the text cannot be parsed,
 * has no nodelist, or has an option that conflicts with the device.
 */
bool corosync_conf_enable(const char *text,
    const struct corosync_conf_device *device, char ret_text[COROSYNC_CONF_MAX],
    struct why *why);

/* Sets the timers of totem, of every link, and of GaussHA's device. */
bool corosync_conf_set_timers(const char *text,
    const struct tolerance_timers *timers, char ret_text[COROSYNC_CONF_MAX],
    struct why *why);

/* Removes GaussHA's quorum device. */
bool corosync_conf_disable(
    const char *text, char ret_text[COROSYNC_CONF_MAX], struct why *why);

/*
 * Sets the votes of the quorum device, if there is one, and keeps its other
 * options.
 */
bool corosync_conf_set_votes(const char *text, unsigned votes,
    char ret_text[COROSYNC_CONF_MAX], struct why *why);

/* Adds or removes the declaration that the gateway is a single device. */
bool corosync_conf_set_single(const char *text, bool is_single,
    char ret_text[COROSYNC_CONF_MAX], struct why *why);

/*
 * Removes nodes from the nodelist. Each is given by its name or, if it has
 * none, by its first address. Returns false and sets *why if a node is not
 * found.
 */
bool corosync_conf_remove_nodes(const char *text, const char *const names[],
    unsigned nnames, char ret_text[COROSYNC_CONF_MAX], struct why *why);

#endif
