/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qdevice/decide_register.h"

bool
decide_register(const struct register_facts *facts)
{
	if (facts->is_registered || facts->waited_ms >= REGISTER_WAIT_MS)
		return true;
	return facts->settled_ms >= REGISTER_SETTLED_MS &&
	       (facts->linked & ~facts->members) == 0;
}
