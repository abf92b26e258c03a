#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Names what the oldest systems do not have: of the libraries' and the kernel's
# headers by compiling (oldest.h), of glibc by what the programs are linked to.
# usage: tests/host/lint/oldest.sh BUILD
set -u
glibc=2.28
flags=$(pkg-config --cflags libqb libpq gio-2.0)

work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# Linux 4.18 has no system call with these numbers, the same everywhere.
{
	cat tests/host/lint/oldest.h
	echo '#include <sys/syscall.h>'
	echo '#include <sys/syscall.h>' | cc -E -dM - |
	awk '$2 ~ /^__NR_/ && $3 >= 424 { print "#undef SYS_" substr($2, 6) }'
} >"$work/oldest.h"

too_new=$(
	git grep -lE '^#include <(corosync|json-c|libpq|qb|sys/syscall)' -- \
		lib ocf gauss fencing cpg links protocol quorumd keeper agents cli backup packaging |
	grep '\.c$' |
	xargs -P2 -n8 cc -fsyntax-only -std=gnu11 -D_GNU_SOURCE -DGAUSSHA_VERSION='""' \
		-I. $flags -include "$work/oldest.h" 2>&1 |
	grep error:

	# A function that libc has by no older version came later.  stat() and its
	# like were inline before 2.33, and strtol() gets another name since 2.38.
	objdump -T "$(cc -print-file-name=libc.so.6)" >"$work/libc"
	for program in "$1"/gaussha* "$1"/gausshad* "$1"/fence_gaussha "$1"/opengauss "$1"/vip; do
		[ -x "$program" ] && objdump -T "$program" | sed -n 's/.*\*UND\*/UND/p'
	done >"$work/needed"
	awk -v oldest="$glibc" '
		function number(version,  part) {
			sub(/^.*GLIBC_/, "", version)
			split(version, part, /[.)]/)
			return part[1] * 1000 + part[2]
		}
		!/GLIBC_[0-9]/ { next }
		{ name = $NF; sub(/^__isoc23_/, "", name) }
		FILENAME ~ /libc$/ {
			n = number($(NF - 1))
			if (!(name in since) || n < since[name])
				since[name] = n
			next
		}
		name ~ /^(f|l)?stat(64)?$|^fstatat(64)?$|^mknod(at)?$/ { next }
		since[name] > number(oldest) { print name "() is not in glibc " oldest }
	' "$work/libc" "$work/needed" | sort -u
)
[ -z "$too_new" ] || { echo "$too_new"; exit 1; }
