/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/fnv1a.h"

#include <string.h>

uint32_t
fnv1a_add(uint32_t hash, const char *text, size_t n)
{
	for (size_t i = 0; i < n; i++)
		hash = (hash ^ (unsigned char)text[i]) * UINT32_C(16777619);
	return hash;
}

uint32_t
fnv1a(const char *text)
{
	return fnv1a_add(FNV1A_BEGIN, text, strlen(text));
}
