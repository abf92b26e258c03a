/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * foreign_answer.h - keeps the quorum device's report that another host answers
 * ARP requests for a missing node.
 */
#ifndef KEEPER_FOREIGN_ANSWER_H
#define KEEPER_FOREIGN_ANSWER_H

#include "lib/moment.h"

struct why;

/* Stores the report: the node's id and the host's hardware address, or "" if
 * there is no such host. */
void foreign_answer_note(const char *text, struct moment now);

/* Sets ret_why to a sentence about that host, or to "" if there is none. */
void foreign_answer_why(struct moment now, struct why *ret_why);

#endif
