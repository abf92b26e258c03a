/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/record/decide_history_sender.h"

#include "keeper/record/decide_view.h"

bool
decide_history_sender(uint32_t self, const struct partition_group *before,
    const struct partition_group *now)
{
	if (now->nnodes < 2)
		return false;
	for (unsigned i = 0; i < now->nnodes; i++)
		if (now->nodes[i] < self &&
		    decide_view_has(before, now->nodes[i]))
			return false;
	return true;
}
