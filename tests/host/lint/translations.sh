#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The catalog has a valid translation of every text of the command, and no other.
set -eu

updated=$(mktemp)
trap 'rm -f "$updated"' EXIT
msgfmt --check -o /dev/null po/zh_CN.po
iconv -f UTF-8 -t GB2312 -o /dev/null po/zh_CN.po
po/update --no-fuzzy-matching >"$updated"

wrong=$(
	msgattrib --no-wrap --untranslated "$updated"
	msgattrib --no-wrap --only-fuzzy "$updated"
	msgcomm --no-wrap --unique po/zh_CN.po "$updated"
)
[ -z "$wrong" ] || {
	printf '%s\n' "$wrong" | grep -E '^(#: |msgid ".)'
	echo "These texts lack a translation, or are unused: see po/README.md."
	exit 1
}

# These functions translate nothing.
if git grep -nP '\b(printf|puts|fputs|fprintf\(std(out|err), )\(?"[^"]*\b[a-z]{2,} [a-z]{2,} [a-z]{2,}\b' \
    -- cli backup ':!cli/status/metrics_text.c'; then
	echo "These sentences are never translated: use language_print()."
	exit 1
fi
