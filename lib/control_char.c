/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/control_char.h"

size_t
control_char(const char *at)
{
	const unsigned char *byte = (const unsigned char *)at;

	if (byte[0] == 0xc2 && byte[1] >= 0x80 && byte[1] <= 0x9f)
		return 2;
	return byte[0] != '\0' && (byte[0] < ' ' || byte[0] == 0x7f);
}
