/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/decide_sent.h"

bool
decide_sent(const struct sender senders[], unsigned nsenders, struct lsn end)
{
	for (unsigned i = 0; i < nsenders; i++)
		if (lsn_cmp(senders[i].flushed, end) < 0)
			return false;
	return true;
}
