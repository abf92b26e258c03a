/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/user.h"

#include "agents/opengauss/observe.h"
#include "agents/opengauss/params.h"
#include "gauss/files/last_run.h"
#include "lib/account.h"
#include "lib/log.h"
#include "lib/why.h"

bool
user_find(const struct opengauss_params *params, const char *resource,
    uid_t *ret_uid, struct why *why)
{
	struct account account;

	if (params->user[0] == '\0') {
		*ret_uid = last_run_uid(resource, params->datadir);
		return true;
	}
	if (!account_find_named(params->user, &account) || account.uid == 0) {
		why_set(why,
		    "user=%.64s is no ordinary user of this node, as openGauss "
		    "needs one",
		    params->user);
		return false;
	}
	*ret_uid = account.uid;
	return true;
}

void
user_remember(const struct observer *observer)
{
	const struct instance *instance = &observer->instance;

	if (last_run_learn_owner(
		instance, observer->resource, observer->params->datadir) != 0)
		log_warning("That %s runs the database is not remembered",
		    instance->owner);
}
