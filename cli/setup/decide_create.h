/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_create.h - can a new cluster with a database be created, and by which
 * steps.  Pure.
 */
#ifndef CLI_SETUP_DECIDE_CREATE_H
#define CLI_SETUP_DECIDE_CREATE_H

#include "cli/check/findings.h"
#include "cli/setup/create_observe.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/plan.h"

struct create_options {
	struct resource_options resources;
	const char *gateway; /* "": the gateway of the default route */
	bool single_gateway;
	unsigned port;    /* 0 without --port */
	const char *name; /* of the cluster; NULL if none is given */
};

/*
 * Returns the existing database resource of this name. If name is "", returns
 * the resource "db", or the only database. Returns NULL if there is none.
 */
const struct cib_database *decide_create_existing(
    const struct cib *cib, const char *name);

/*
 * Checks whether the cluster can be created. A finding of SEVERITY_FAULT
 * prevents that; a warning does not.
 */
void decide_create(const struct create_facts *facts,
    const struct create_options *options, struct findings *ret_findings);

/* The part of decide_create() that checks pcsd's reports of the other nodes,
 * which are available only after "pcs host auth". */
void decide_create_peers(
    const struct create_facts *facts, struct findings *findings);

/* Lists the commands that create the cluster, except those whose result exists
 * already. */
void decide_create_plan(const struct create_facts *facts,
    const struct create_options *options, struct plan *ret_plan);

/* Returns the quorum device as that plan leaves it. */
struct declaration decide_create_device(
    const struct create_facts *facts, const struct create_options *options);

#endif
