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

/*
 * Checks whether this node could serve as the primary, and start the server
 * again. A monitor calls this after decide_sick(). If the check finds a defect,
 * it sets facts->start_defect and facts->fault unless they are set already.
 */
void examination_run(struct agent_observer *observer, struct moment deadline,
    struct agent_facts *facts);

/*
 * Returns false and sets *why if the server must not start because one of its
 * directories is unusable, for example not mounted (volumes.h).
 */
bool examination_allows_start(const struct agent_observer *observer,
    struct moment deadline, struct why *why);

/*
 * Checks the instance's settings and files for a reason why the server did not
 * start. Returns false if it finds none.
 */
bool examination_explain_failure(const struct agent_observer *observer,
    struct moment deadline, struct start_failure *ret_failure);

/*
 * Reads from the server's log why it has died. launched_s is the time of its
 * start, in seconds since boot.
 */
void examination_read_crash(const struct agent_observer *observer,
    unsigned launched_s, struct start_failure *ret_failure);

/* Sets facts->origin.damage if the server has died at its start, and its
 * log blames the data. */
void examination_find_damage(
    const struct agent_observer *observer, struct agent_facts *facts);

/*
 * Stores why a start has failed. The next start clears the reason by passing
 * "".
 */
void examination_note_failure(const char *resource, const char *reason);

/* If the last start has failed, replaces *why by the stored reason. */
void examination_recall_failure(const char *resource, struct why *why);

#endif
