#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# clang-tidy over the sources named on the command line, two at a time.
# Left out: what only asks for another style or is -Wconversion's to judge; what
# takes bytes for text; va_list, since version 14 takes every va_start for
# missing; and the annex K functions that glibc has not.
set -u

checks='-*,bugprone-*,cert-str34-c,clang-analyzer-*'
checks=$checks,-bugprone-easily-swappable-parameters
checks=$checks,-bugprone-reserved-identifier
checks=$checks,-bugprone-narrowing-conversions
checks=$checks,-bugprone-not-null-terminated-result
checks=$checks,-bugprone-assignment-in-if-condition
checks=$checks,-bugprone-implicit-widening-of-multiplication-result
checks=$checks,-clang-analyzer-valist.Uninitialized
checks=$checks,-clang-analyzer-security.insecureAPI.DeprecatedOrUnsafeBufferHandling
checks=$checks,-clang-analyzer-security.insecureAPI.strcpy

flags=$(pkg-config --cflags libqb libpq libxml-2.0 gio-2.0 | sed "s,-I,-isystem ,g")
# The analyser does not see that g_autofree frees, so GLib's allocators get other names.
for name in g_malloc g_malloc0 g_malloc_n g_malloc0_n g_realloc g_realloc_n g_try_malloc g_memdup g_free; do
	flags="$flags -D$name=unknown_$name"
done
printf '%s\n' "$@" |
xargs -P 2 -n 1 sh -c '
	checks=$1 flags=$2
	shift 2
	clang-tidy --quiet --warnings-as-errors="*" --checks="$checks" "$@" -- \
	    -std=gnu11 -D_GNU_SOURCE -I. -DGAUSSHA_VERSION=\"0\" -DDB_WORKER_PROGRAM=\"h\" -DEXPORT_PROGRAM=\"c\" -DLOCALE_DIRECTORY=\"l\" -DVIP_PROGRAM=\"v\" $flags 2>/dev/null
' tidy "$checks" "$flags"
