/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * snapshot_xml.h - the facts that the keeper needs of Pacemaker's state, and
 * how they are found in the output of cibadmin and crm_mon.
 *
 * The parsers load libxml2, so they run only in a child of the keeper. The
 * lookups are pure.
 */
#ifndef KEEPER_FEATURES_CIB_SNAPSHOT_XML_H
#define KEEPER_FEATURES_CIB_SNAPSHOT_XML_H

#include <netinet/in.h>
#include <stdbool.h>

#include "gauss/settings/regions.h"
#include "gauss/settings/replication_access.h"
#include "keeper/services/database/database_list.h"
#include "lib/wire.h"
#include "ocf/pacemaker.h"
#include "protocol/request.h"

struct xpath_element;

/* Pacemaker may have more databases than a keeper accepts. */
#define SNAPSHOT_DATABASES_MAX  (2 * DATABASES_MAX)
#define SNAPSHOT_IPS_MAX        8
#define SNAPSHOT_PROPERTIES_MAX 16384

/*
 * The CIB.
 */

/* The parameters of a database's packet filter. */
struct snapshot_access {
	enum {
		SNAPSHOT_ACCESS_UNKNOWN,
		SNAPSHOT_ACCESS_OPEN, /* there is no such resource */
		/* The members below are valid, and equal on all nodes. */
		SNAPSHOT_ACCESS_FOUND,
	} answer;
	enum local_access access;
	char replication_access[REPLICATION_ACCESS_MAX];
	char regions[REGIONS_TEXT_MAX];
};

struct snapshot_database {
	char name[WIRE_NAME_MAX];
	struct snapshot_access access;
	/* The resource or its clone has target-role=Stopped. */
	bool is_disabled;
	/* The enabled virtual IPs that Pacemaker places on the primary's
	 * node. */
	unsigned nips;
	char ips[SNAPSHOT_IPS_MAX][INET6_ADDRSTRLEN];
};

struct snapshot_cib {
	/* The node is in a partition with quorum and a DC. Otherwise the
	 * configuration may be an old one. */
	bool has_joined;
	bool lacks_databases; /* the CIB has more databases than fit here */
	unsigned ndatabases;
	struct snapshot_database databases[SNAPSHOT_DATABASES_MAX];
	/* The nodes for which lrm_history_correct() has work. */
	struct nodes wrong_histories;
	/*
	 * The ids of the nodes that are "pending" although they have joined the
	 * DC (SNAPSHOT_FALSELY_PENDING).
	 */
	struct nodes falsely_pending;
	bool has_recipients; /* SNAPSHOT_RECIPIENTS matches */
	bool has_switch;     /* a fence device can switch a node off */
	/* The nodes whose first fencing level has a device besides the gate. */
	struct nodes gated;
	/* The cluster properties "gaussha-*": name and value in turn, each with
	 * a NUL. An empty name ends the list. */
	char properties[SNAPSHOT_PROPERTIES_MAX];
	bool lacks_properties; /* the CIB has more properties than fit here */
};

/* An XPath that matches the recipients of gaussha-alert. */
#define SNAPSHOT_RECIPIENTS                                                    \
	"/cib/configuration/alerts/alert[contains(@path,'/gaussha-alert')]"    \
	"/recipient"

/* An XPath, relative to the status section. It matches nodes that are "pending"
 * although they have joined the DC (stale_nodes.h), but not a node that shuts
 * down. Since Pacemaker 2.1.7, crmd is a time, or 0 for offline. */
#define SNAPSHOT_FALSELY_PENDING                                               \
	"node_state[@id>0 and @join='member' and @expected='down' and "        \
	"(@crmd='online' or @crmd>0) and "                                     \
	"not(transient_attributes/*/nvpair[@name='shutdown' and @value!='0'])]"

/*
 * Parses the output of cibadmin --query, and closes the document. Returns false
 * if it is not a complete CIB.
 */
bool snapshot_parse_cib(
    const struct xpath_element *document, struct snapshot_cib *ret_cib);

/* In these lookups cib may be NULL, which means that nothing is known. */

/* Returns NULL if the database is not in the snapshot. */
const struct snapshot_database *snapshot_database(
    const struct snapshot_cib *cib, const char *database);

const struct snapshot_access *snapshot_access(
    const struct snapshot_cib *cib, const char *database);

/* True if the gate alone cannot report the node as fenced. */
bool snapshot_is_gated(const struct snapshot_cib *cib, const char *node);

bool snapshot_has_wrong_history(
    const struct snapshot_cib *cib, const char *node);

/* Returns "" if the property is not set, and NULL if that is unknown. */
const char *snapshot_find_property(
    const struct snapshot_cib *cib, const char *name);

/*
 * The status, which crm_mon computes from the CIB.
 *
 * An instance is not managed in maintenance mode, or if is-managed=false or
 * maintenance=true is set at any level. Maintenance of a single node counts
 * only if the primary runs there, because a standby may stop at any time. That
 * flag is read from the node's element, because crm_mon lists no instances on a
 * node that has left.
 */

enum maintenance {
	MAINTENANCE_UNKNOWN, /* no cluster, or no such resource */
	MAINTENANCE_OFF,
	MAINTENANCE_ON,
};

/*
 * The status is empty without a DC, because crm_mon then shows the
 * configuration of a single node, which may be outdated.
 */
struct snapshot_status {
	unsigned ndatabases;
	struct snapshot_resource {
		char name[WIRE_NAME_MAX];
		bool is_managed; /* at least one instance is managed */
	} databases[SNAPSHOT_DATABASES_MAX];
	/* Nodes whose controllers have joined the DC. */
	struct nodes online;
	struct nodes in_maintenance;
};

/*
 * Parses the output of crm_mon, and closes the document. Returns false if the
 * output is incomplete.
 */
bool snapshot_parse_status(
    const struct xpath_element *document, struct snapshot_status *ret_status);

/*
 * In these two lookups "status" may be NULL, which means that nothing is known.
 * "primary" is the name of the primary's node, or "".
 */
enum maintenance snapshot_maintenance(const struct snapshot_status *status,
    const char *database, const char *primary);

bool snapshot_is_online(const struct snapshot_status *status, const char *node);

#endif
