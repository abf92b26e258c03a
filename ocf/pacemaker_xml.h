/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pacemaker_xml.h - parses the XML output of Pacemaker's tools. Pure.
 *
 * It reads single tags with values in double quotes. libxml2 is not used,
 * because loading it would slow down every caller.
 */
#ifndef OCF_PACEMAKER_XML_H
#define OCF_PACEMAKER_XML_H

#include <stdint.h>

/* Successful fencings are read from the output of stonith_admin --history. */

#define FENCE_EVENTS_MAX 32
#define FENCE_NAME_MAX   64

/* A successful fencing. */
struct fence_event {
	int64_t when_s;
	char target[FENCE_NAME_MAX];
	char delegate[FENCE_NAME_MAX]; /* node that executed it, or "" */
	char client[FENCE_NAME_MAX];   /* program that requested it */
	char origin[FENCE_NAME_MAX];   /* node of that program */
};

/* Returns the number of events, in the order of the text. */
unsigned pacemaker_xml_fencings(
    const char *xml, struct fence_event ret_events[FENCE_EVENTS_MAX]);

/* Returns the time of the node's last successful fencing in seconds since 1970,
 * or 0 if there is none. */
int64_t pacemaker_xml_fenced_at(const char *xml, const char *node);

/*
 * crm_mon's output shows whether an administrator has made Pacemaker leave a
 * database alone.
 *
 * Pacemaker reports for each instance whether it is managed. An instance is not
 * managed in maintenance mode, or if is-managed=false or maintenance=true is
 * set at any level. Maintenance of a single node counts only if the primary
 * runs there, because a standby may stop at any time. It is read from the node,
 * because Pacemaker lists no instances on a node that has left.
 */

enum maintenance {
	MAINTENANCE_UNKNOWN, /* no cluster, or no such resource */
	MAINTENANCE_OFF,
	MAINTENANCE_ON,
};

/* primary is the node of the primary, or "". */
enum maintenance pacemaker_xml_maintenance(
    const char *xml, const char *resource, const char *primary);

#endif
