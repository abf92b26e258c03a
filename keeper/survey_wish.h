/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * survey_wish.h - requests surveys (gauss/survey.h) by all keepers at once, for
 * commands that need the present files and settings of all nodes.
 */
#ifndef KEEPER_SURVEY_WISH_H
#define KEEPER_SURVEY_WISH_H

#include "lib/moment.h"

struct database;
struct observer;

/* Makes two surveys on this node: the caller cannot know whether the first had
 * begun before the request. */
void survey_wish_carry_out(struct database *database);

/* Must be called when a survey begins. */
void survey_wish_on_survey(struct observer *observer, struct moment now);

/* Requests surveys on all nodes, with this keeper's next report. Has no effect
 * within a second after the last request. */
void survey_wish_tell(struct database *database, struct moment now);

#endif
