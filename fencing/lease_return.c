/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fencing/lease_return.h"

void
lease_return(struct lease *lease)
{
	if (lease->is_wanted || lease->returned == lease->number)
		return;
	lease->returned = lease->former = lease->number;
	lease->end = (struct moment){ 0 };
	lease->is_returning = lease->is_news = true;
}

bool
lease_return_hear(
    struct lease_peer *sender, const struct lease_echo *echo, struct moment now)
{
	struct moment over = moment_later(sender->direct_over, now);

	if (echo->number != 0 || echo->left_ms != 0)
		return false;
	/* Ignore the message if the sender's keeper has restarted since: the
	 * new process may have a lease. */
	if (echo->life == sender->life)
		sender->over = moment_earlier(sender->over, over);
	return true;
}
