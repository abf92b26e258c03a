#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# What pyflakes and shellcheck say of the tests' and packages' scripts.  -nt is
# in every shell that runs these.
set -u

with_first_line() {
	git grep -lE "^#!$1" | while read -r file; do
		[ "$(head -c 2 "$file")" = '#!' ] && echo "$file"
	done
}

status=0
{ with_first_line '.*/usr/bin/python3'; git ls-files '*.py'; } | sort -u |
xargs pyflakes3 || status=1
with_first_line '/bin/(ba)?sh' | xargs shellcheck -S warning -e SC3013 -f gcc || status=1
exit $status
