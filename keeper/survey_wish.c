/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/survey_wish.h"

#include "keeper/database.h"

#define SURVEY_REQUEST_MS 1000

static void
survey_now(struct observer *observer)
{
	observer->surveyed_at = observer->asked_at = (struct moment){ 0 };
}

void
survey_wish_carry_out(struct database *database)
{
	database->observer.nwished = 2;
	survey_now(&database->observer);
}

void
survey_wish_on_survey(struct observer *observer, struct moment now)
{
	observer->surveyed_at = now;
	if (observer->nwished > 0 && --observer->nwished > 0)
		survey_now(observer);
}

void
survey_wish_tell(struct database *database, struct moment now)
{
	struct observer *observer = &database->observer;

	if (observer->wished_at.ms != 0 &&
	    moment_between_ms(observer->wished_at, now) < SURVEY_REQUEST_MS)
		return;
	observer->wished_at = now;
	observer->survey_wish = observer->survey_wish % 255 + 1;
	survey_wish_carry_out(database);
}
