#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The pages name only files that exist, and every fault that
# doc/developers/failures.md claims names a suite that exists.
set -u

wrong=$(
	git ls-files --cached --others --exclude-standard '*.md' | while read -r page; do
		[ -f "$page" ] || continue
		# A path is what stands in back-ticks and has a slash and a folder in front.
		grep -on '`[A-Za-z0-9_./-]*`' "$page" | tr -d '`' |
		grep -E ':(lib|ocf|gauss|cpg|links|protocol|quorumd|backup|keeper|agents|fencing|cli|tests|packaging|doc|\.ci)/' |
		while IFS=: read -r line path; do
			[ -e "$path" ] || echo "$page:$line: there is no $path"
		done
	done
	# A row of a table of faults: | fault | result | `suite`, `suite` |, below tests/.
	awk '!/^\|/ { rows = 0 } rows && !/^\| ---/ { print NR ":" $0 } /^\| fault / { rows = 1 }' \
		doc/developers/failures.md |
	while IFS='|' read -r line fault _ suites _; do
		suites=$(echo "$suites" | tr -d '`,' | sed 's/^ *//')
		[ -n "$suites" ] || echo "doc/developers/failures.md:$line${fault}names no suite"
		for suite in $suites; do
			[ -f "tests/${suite#tests/}" ] ||
				echo "doc/developers/failures.md:$line there is no tests/$suite"
		done
	done
)
[ -z "$wrong" ] || { echo "$wrong"; exit 1; }
