/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_resources.h - which resources does the database still need, and may it
 * have these names and addresses?  Pure.
 */
#ifndef CLI_SETUP_DECIDE_RESOURCES_H
#define CLI_SETUP_DECIDE_RESOURCES_H

#include "cli/check/findings.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/plan.h"

/* The default name of the database's resource. */
#define RESOURCES_DATABASE "db"

struct resource_options {
	/*
	 * Name of the database's resource. "" selects the existing resource's
	 * name, or else the default.
	 */
	const char *database;
	const char *vips; /* "10.0.0.100/24 10.1.0.100/24", or "" */
};

/* Returns the resource with this data directory, or NULL. */
const struct cib_database *decide_resources_in(
    const struct cib *cib, const char *datadir);

/* Returns the resource that has the database's data directory, or NULL. */
const struct cib_database *decide_resources_find(
    const struct adopt_facts *facts);

/* Returns the virtual IP whose resource has this name, or NULL. */
const struct cib_vip *decide_resources_find_vip(
    const struct cib *cib, const char *name);

void decide_resources_check(const struct adopt_facts *facts,
    const struct resource_options *options, struct findings *findings);

/* Returns true if every node must have a watchdog before the plan may run. */
bool decide_resources_needs_watchdogs(const struct adopt_facts *facts);

/* The part of decide_resources_check() that concerns the watchdogs. */
void decide_resources_check_lease(
    const struct adopt_facts *facts, struct findings *findings);

/* Adds the commands that create the resources and constraints.  What exists is
 * left out. */
void decide_resources(const struct adopt_facts *facts,
    const struct resource_options *options, struct plan *plan);

/* Returns true if the database has lease=soft, or gets it by the plan. */
bool decide_resources_is_soft(const struct adopt_facts *facts);

/* Returns the name that the database's resource has, or will have. */
const char *decide_resources_name(
    const struct adopt_facts *facts, const struct resource_options *options);

/* Returns the virtual IP with this address, which may have a prefix length, or
 * NULL. */
const struct cib_vip *decide_resources_find_address(
    const struct cib *cib, const char *vip);

#endif
