/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * examination.h - finds out whether this node could serve, and stores the
 * result for the keeper (gauss/defect.h).
 */
#ifndef OPENGAUSS_EXAMINATION_H
#define OPENGAUSS_EXAMINATION_H

#include <stdbool.h>

#include "lib/moment.h"

struct agent_facts;
struct agent_observer;
struct start_failure;
struct why;

/* For a monitor, after decide_sick(). Sets facts->start_defect and facts->fault
 * if it finds a defect and they are empty. */
void examination_run(struct agent_observer *observer, struct moment deadline,
    struct agent_facts *facts);

/* Returns false and sets *why if a volume forbids the start: volumes.h. */
bool examination_allows_start(const struct agent_observer *observer,
    struct moment deadline, struct why *why);

/* Searches the files for the reason why the server did not start. Returns false
 * if they have none. */
bool examination_explain_failure(const struct agent_observer *observer,
    struct moment deadline, struct start_failure *ret_failure);

/* Reads from the log why the server has died that was launched at this time, in
 * seconds since boot. */
void examination_read_crash(const struct agent_observer *observer,
    unsigned launched_s, struct start_failure *ret_failure);

/* Sets facts->origin.damage if the server has died at its start, and its
 * log blames the data. */
void examination_find_damage(
    const struct agent_observer *observer, struct agent_facts *facts);

/* Stores why a start has failed; "" when the next one begins. */
void examination_note_failure(const char *resource, const char *reason);

/* Replaces *why by that reason, if the last start has failed. */
void examination_recall_failure(const char *resource, struct why *why);

#endif
