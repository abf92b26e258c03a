#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Functions over 80 lines and sources over 900: names them.
set -u

folders='lib ocf gauss fencing cpg links protocol quorumd keeper agents cli backup packaging
    tests/lab'
sources() {
	find $folders -name "$1" 2>/dev/null
}

too_long=$(
	sources '*.c' | xargs ctags -f - --fields=+ne --c-kinds=f --languages=C 2>/dev/null |
	awk -F'\t' '{
		for (i = 4; i <= NF; i++) {
			if ($i ~ /^line:/) first = substr($i, 6)
			if ($i ~ /^end:/) last = substr($i, 5)
		}
		if (last - first + 1 > 80)
			print $2 ":" first ": " $1 " is " last - first + 1 " lines"
	}'
	for file in $(sources '*.c'); do
		awk 'END { if (NR > 900) print FILENAME ": " NR " lines" }' "$file"
	done
)
[ -z "$too_long" ] || { echo "$too_long"; exit 1; }
