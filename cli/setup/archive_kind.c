/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/archive_kind.h"

#include <string.h>

const char *
archive_kind(const char *bytes, size_t n)
{
	static const struct {
		const char *begin, *option;
	} kinds[] = {
		{ "BZh", "--bzip2" },
		{ "\x1f\x8b", "--gzip" },
		{ "\xfd"
		  "7zXZ",
		    "--xz" },
		{ "\x28\xb5\x2f\xfd", "--zstd" },
	};

	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
		size_t length = strlen(kinds[i].begin);

		if (n >= length && memcmp(bytes, kinds[i].begin, length) == 0)
			return kinds[i].option;
	}
	return "";
}
