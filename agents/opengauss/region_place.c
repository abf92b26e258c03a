/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/region_place.h"

#include <stdio.h>

#include "agents/opengauss/observe.h"
#include "keeper/api/client.h"

#define KEEPER_MS 1000

static bool
ask(const struct observer *observer, struct moment deadline,
    struct answer *ret_answer)
{
	struct request request = { .kind = REQUEST_REGION,
		.action = REQUEST_REGION_PLACE };
	struct why why;

	snprintf(request.database, sizeof(request.database), "%s",
	    observer->resource);
	return client_ask(&request,
		   moment_earlier(
		       deadline, moment_after(moment_now(), KEEPER_MS)),
		   ret_answer, NULL, 0, &why) == CLIENT_ANSWERED &&
	       ret_answer->kind == ANSWER_DONE;
}

enum role
region_place_role(const struct observer *observer, struct moment deadline)
{
	struct answer answer;

	return ask(observer, deadline, &answer) ? (enum role)answer.around.role
						: ROLE_UNKNOWN;
}

bool
region_place_source(const struct observer *observer, struct moment deadline,
    struct why *ret_source)
{
	struct answer answer;

	if (!ask(observer, deadline, &answer))
		return false;
	*ret_source = answer.why;
	return ret_source->text[0] != '\0';
}
