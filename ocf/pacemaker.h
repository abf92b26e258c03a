/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pacemaker.h - uses Pacemaker's command-line tools only, to support all
 * versions from 2.1 to 3.0.
 *
 * Outside of a cluster (ocf-tester, a terminal) queries find nothing and
 * updates are ignored; pacemaker_is_there() detects this.
 */
#ifndef OCF_PACEMAKER_H
#define OCF_PACEMAKER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"

struct why;

#define NODE_NAME_MAX 256
#define NODES_MAX     32
#define ATTRIBUTE_MAX 256

/* Exit status of a tool if nothing matches (CRM_EX_NOSUCH). */
#define PACEMAKER_NO_SUCH 105

struct nodes {
	unsigned n;
	char name[NODES_MAX][NODE_NAME_MAX];
};

/* Returns this node's name in Pacemaker, or the host name outside of a cluster.
 * Runs a process, except in an agent that Pacemaker started. */
bool pacemaker_node_name(
    char ret_name[NODE_NAME_MAX], struct moment deadline, struct why *why);

/* Returns true if a cluster runs on this node. */
bool pacemaker_is_there(struct moment deadline);

/* Lists the nodes of this partition, including this node. */
bool pacemaker_members(
    struct nodes *ret_members, struct moment deadline, struct why *why);

/*
 * pacemaker_set_attributes() sets at most 32 transient attributes of this node
 * in parallel; they are deleted when the node leaves the cluster. A NULL value
 * deletes an attribute. Returns true once Pacemaker's daemon on this node has
 * accepted all of them, which is before they are in the CIB.
 */
struct attribute {
	const char *name;
	const char *value;
};
bool pacemaker_set_attributes(const struct attribute *attributes,
    size_t nattributes, struct moment deadline, struct why *why);

/* Sets a permanent attribute of the node; a transient one of the same name
 * takes precedence. Setting a value deletes the attribute from all other
 * nodes. */
bool pacemaker_set_permanent(const struct attribute *attribute,
    const char *node, struct moment deadline, struct why *why);

/* Returns true if the node's controller has joined the cluster, or is the
 * DC. */
bool pacemaker_has_joined(
    const char *node, struct moment deadline, struct why *why);

/* Makes Pacemaker probe the resource on the node and restart its monitors. */
bool pacemaker_refresh_resource(const char *resource, const char *node,
    struct moment deadline, struct why *why);

/* Makes Pacemaker forget a failed start on the node, so that it tries again. */
bool pacemaker_clear_failed_start(const char *resource, const char *node,
    struct moment deadline, struct why *why);

/* Makes Pacemaker write all transient attributes into the CIB again. */
bool pacemaker_refresh_attributes(struct moment deadline, struct why *why);

/* Reads a transient attribute of any node; returns false if it is missing or
 * empty. */
bool pacemaker_get_attribute(const char *node, const char *name,
    char ret_value[ATTRIBUTE_MAX], struct moment deadline);

/* Reads a permanent attribute that an administrator sets; "" if the node has
 * none. Returns false if the query fails. */
bool pacemaker_get_property(const char *node, const char *name,
    char ret_value[ATTRIBUTE_MAX], struct moment deadline);

/*
 * pacemaker_get_everywhere() reads a transient attribute of all nodes in this
 * partition by a single query. Returns false if no node has it.
 */
struct node_attribute {
	char node[NODE_NAME_MAX];
	char value[ATTRIBUTE_MAX];
};
bool pacemaker_get_everywhere(const char *name,
    struct node_attribute ret_found[NODES_MAX], unsigned *ret_nfound,
    struct moment deadline);

/* Returns the name of the attribute with a resource's promotion score:
 * "master-<resource>", in Pacemaker 1.1 to 3.0. */
void pacemaker_score_attribute(
    const char *resource, char ret_name[ATTRIBUTE_MAX]);

/* Returns the name of the attribute with the time of a resource's last failed
 * start on a node: "<resource>-failed". */
void pacemaker_failed_attribute(
    const char *resource, char ret_name[ATTRIBUTE_MAX]);

/*
 * Returns the prefix of the ids of the CIB attributes in which "gaussha set"
 * and "gaussha hba" queue changes for a node.
 */
void pacemaker_change_prefix(
    const char *resource, const char *node, char ret_prefix[ATTRIBUTE_MAX]);

/*
 * Reports a failure of the resource on this node, as a failed monitor would.
 * Pacemaker then treats the resource as unpromoted, and records a failed
 * action. For a dead primary, delete the promotion score instead, which results
 * in a regular demote.
 */
bool pacemaker_report_failure(
    const char *resource, struct moment deadline, struct why *why);

/*
 * Adds a failure of the resource on this node, dated begun_s so that it has
 * already expired. Pacemaker then removes it, together with its record of the
 * last failed action.
 */
bool pacemaker_expire_failure(const char *resource, int64_t begun_s,
    struct moment deadline, struct why *why);

/* Reads a meta-attribute of a resource, including defaults; false if there is
 * none. */
bool pacemaker_get_meta(const char *resource, const char *name,
    char ret_value[ATTRIBUTE_MAX], struct moment deadline);

/* Makes Pacemaker fence the node and waits for the result. Returns false and
 * sets *why on failure or at the deadline; the fencing then continues. */
bool pacemaker_fence(const char *node, struct moment deadline, struct why *why);

/*
 * Known nodes are those that Pacemaker's controller has in its cache.
 *
 * A controller identifies a node by its id. pcs gives a new node the lowest
 * free id, which may be that of a removed node. While the controllers still
 * have the removed node in their caches, they use its name for the new one,
 * which then stays "pending".
 *
 * `crm_node --remove` removes a node from the caches. From Pacemaker 2.0.5 to
 * 2.1.6 it closes its connection without waiting for the controller, which then
 * often never reads the request.
 */

struct known_node {
	/* 0: the controller has never seen the node as a member. */
	uint32_t id;
	bool is_lost; /* it has left the cluster */
	char name[NODE_NAME_MAX];
};

struct known_nodes {
	unsigned n;
	struct known_node nodes[NODES_MAX];
};

/* Parses list, which is the output of `crm_node --list`. */
void pacemaker_parse_nodes(const char *list, struct known_nodes *ret_known);

bool pacemaker_known_nodes(
    struct known_nodes *ret_known, struct moment deadline, struct why *why);

/* Returns NULL if the controller does not know the node. */
const struct known_node *pacemaker_node_by_name(
    const struct known_nodes *known, const char *name);
const struct known_node *pacemaker_node_by_id(
    const struct known_nodes *known, uint32_t id);

/*
 * Repeats `crm_node --remove` until the controller of this node has removed the
 * node from its cache. The request goes to all controllers. It also removes the
 * node from the CIB.
 */
bool pacemaker_forget_node(
    const char *name, struct moment deadline, struct why *why);

#define PACEMAKER_VIPS_PATH_MAX 1024

/*
 * Writes the XPath expression that finds the parameter "ip" of each vip
 * resource that is colocated with the database's primary and not disabled.
 * Pure.
 */
void pacemaker_vips_path(
    const char *database, char ret_path[PACEMAKER_VIPS_PATH_MAX]);

#endif
