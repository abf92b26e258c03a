#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# doc/developers/protocol.md is what the tables of protocol/ give, and the
# product uses every name of the catalogs.
set -eu

build/protocol_page >build/protocol.md
diff -u doc/developers/protocol.md build/protocol.md || { echo "run make protocol-page"; exit 1; }
unused=$(
	sed -n 's/^#define \([A-Z_]*\) .*"$/\1/p' protocol/files.h protocol/properties.h | while read -r name; do
		git grep -qw "$name" -- '*.[ch]' ':!tests' ':!protocol/files.h' ':!protocol/properties.h' ||
			echo "no source uses $name"
	done
)
[ -z "$unused" ] || { echo "$unused"; exit 1; }
