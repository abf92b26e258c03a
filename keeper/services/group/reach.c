/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/reach.h"

bool
decide_gateway_reach_is_less(
    const struct reach *reach, const struct reach *other)
{
	return reach->ngateways != 0 && other->ngateways != 0 &&
	       reach->nanswering < other->nanswering;
}

bool
decide_gateway_reach_is_too_low(const struct reach *reach)
{
	return reach->ngateways != 0 &&
	       2 * reach->nanswering <= reach->ngateways;
}
