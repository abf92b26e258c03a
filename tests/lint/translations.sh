#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The catalog has a valid translation of every text of po/extract, and no other.
set -eu

template=$(mktemp)
trap 'rm -f "$template"' EXIT
po/extract >"$template"
msgfmt --check -o /dev/null po/zh_CN.po
iconv -f UTF-8 -t GB2312 -o /dev/null po/zh_CN.po

merged() {
	msgmerge --quiet --no-fuzzy-matching po/zh_CN.po "$template" | msgattrib --no-wrap "$@"
}
wrong=$(merged --untranslated; merged --only-fuzzy; merged --only-obsolete)
[ -z "$wrong" ] || {
	printf '%s\n' "$wrong" | grep -E '^(#: |(#~ )?msgid ".)'
	echo "These texts lack a translation, or are unused: see po/README.md."
	exit 1
}
