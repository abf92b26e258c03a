/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/await.h"

#include <poll.h>

bool
await_again(struct moment deadline, int pause_ms)
{
	if (moment_left_ms(deadline, moment_now()) == 0)
		return false;
	(void)poll(NULL, 0, pause_ms);
	return true;
}
