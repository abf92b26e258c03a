/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_name.h - gives a node the pgxc_node_name of the server from which it
 * is about to be built.
 *
 * Two regions are installed separately, often with different names. A server
 * finds the copied tablespaces only under its source's name
 * (gauss/files/tablespace_name.h).
 */
#ifndef OPENGAUSS_REGION_NAME_H
#define OPENGAUSS_REGION_NAME_H

#include "lib/moment.h"

struct observer;

enum region_name {
	REGION_NAME_FITS, /* also without the parameter regions */
	/* It fits now, but the present tablespaces have another name. */
	REGION_NAME_NEEDS_FULL_BUILD,
	REGION_NAME_UNKNOWN, /* the reason was logged */
};

/* source: "remotehost=... remoteport=...", or "" for the primary. Call this
 * after a copy of the data was kept, which needs its own name. */
enum region_name region_name_take(const struct observer *observer,
    const char *source, struct moment deadline);

#endif
