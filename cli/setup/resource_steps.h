/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * resource_steps.h - the steps that create a database's resources, the same for
 * gaussha create, adopt and import.  Pure.
 */
#ifndef CLI_SETUP_RESOURCE_STEPS_H
#define CLI_SETUP_RESOURCE_STEPS_H

#include "cli/setup/import_plan.h"

/* Begins the step that creates the database.  The caller adds further
 * parameters, then IMPORT_STEP_OPERATIONS and meta attributes. */
void resource_steps_database(struct import_plan *plan, const char *name,
    const char *datadir, const char *gausshome);

/* Creates an address ("10.0.0.100/24").  It is disabled: without constraints it
 * could start on a standby's node. */
void resource_steps_address(
    struct import_plan *plan, const char *name, const char *vip);

/* Ties the address to the primary. option: of the colocation, or "". */
void resource_steps_bind(struct import_plan *plan, const char *name,
    const char *clone, const char *option);

/* The two halves of resource_steps_bind(). */
void resource_steps_colocate(struct import_plan *plan, const char *name,
    const char *clone, const char *option);
void resource_steps_order(
    struct import_plan *plan, const char *name, const char *clone);

void resource_steps_enable(struct import_plan *plan, const char *name);

#endif
