#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Who may include whom, and which file alone may meet a foreign library.
# A line of the first table: a folder, then what the #include "" of the files in
# it may start with, beside the folder's own; "above" is every folder of the
# keeper that stands before it.  Every folder of cli/ may include ocf/ and
# cli/common/.  The subfolders of gauss/ count as gauss/.
set -u

may_include='
ocf
gauss                     ocf/
fencing                   ocf/
cpg                       ocf/ gauss/ fencing/
cpg/link                  ocf/ gauss/ fencing/ cpg/
cpg/db_worker             ocf/ gauss/ cpg/
cpg/keeper/record         ocf/ gauss/ cpg/
cpg/metadatabase          ocf/ gauss/ cpg/ cpg/keeper/record/
cpg/keeper/database       ocf/ gauss/ fencing/ cpg/ above
cpg/keeper/replication    ocf/ gauss/ fencing/ cpg/ cpg/link/sha256.h above
cpg/keeper/promotion      ocf/ gauss/ fencing/ cpg/ above
cpg/keeper/pacemaker      ocf/ gauss/ fencing/ cpg/ above
cpg/keeper/history        ocf/ gauss/ fencing/ cpg/ above
cpg/keeper/manager        ocf/ gauss/ fencing/ cpg/ above
cpg/keeper/fencing        ocf/ gauss/ fencing/ cpg/ above
cpg/keeper                ocf/ gauss/ fencing/ cpg/ cpg/link/ above
cpg/quorum                ocf/ gauss/ fencing/ cpg/ cpg/link/
agents/opengauss          ocf/ gauss/ fencing/ cpg/await_checkpoint.h cpg/client.h cpg/registry.h cpg/request.h cpg/seen_server.h
agents/vip                ocf/ fencing/ cpg/await_checkpoint.h cpg/client.h cpg/request.h
agents/fence_gaussha      ocf/ cpg/client.h cpg/request.h
cli                       cli/settings/settings_part.h cli/upgrade/upgrade_node.h cli/tolerate/tolerate_part.h
cli/common                gauss/ fencing/decide_watchdog_trust.h cpg/ cpg/quorum/ fencing/tolerance.h
cli/adopt                 gauss/ cli/check/ cli/observe/ cli/plan/ fencing/watchdog_survey.h
cli/check                 gauss/ fencing/ cpg/quorum/ cli/observe/ cli/plan/ cli/upgrade/
cli/copy                  gauss/
cli/create                gauss/ cli/adopt/ cli/check/ cli/observe/ cli/plan/
cli/health                gauss/ cli/metrics/
cli/import                gauss/ cli/adopt/ cli/observe/ cli/plan/
cli/metrics               gauss/
cli/nodes                 gauss/ cpg/quorum/ cli/create/ cli/observe/ cli/plan/ cli/prepare/
cli/observe               gauss/ fencing/ cpg/ cpg/link/ cpg/quorum/ cli/plan/
cli/pause                 cli/observe/
cli/plan                  gauss/ cpg/quorum/ fencing/tolerance.h
cli/prepare               gauss/ cli/check/ cli/create/pcsd_files.h cli/observe/ cli/plan/
cli/quorum                gauss/ cpg/ cpg/link/
cli/rebuild               gauss/
cli/region                gauss/
cli/report                gauss/ cpg/ cpg/quorum/
cli/restart               cli/switchover/
cli/restore               gauss/ cpg/link/ring_filter.h cli/observe/
cli/run                   cpg/
cli/settings              gauss/ cli/plan/
cli/status                gauss/ cli/observe/ cli/upgrade/ cli/settings/differences.h
cli/survive               gauss/ cpg/quorum/ cli/plan/
cli/switchover            cli/observe/ cli/settings/differences.h
cli/tolerate              cli/observe/ cli/plan/
cli/upgrade               gauss/ cli/observe/ cli/prepare/ cli/restart/ cli/switchover/
packaging                 ocf/ agents/
'
only_in='
libpq-fe.h               gauss/sessions/libpq.h
libxml/                  ocf/metadata.c\|cli/common/xml.[ch]
qb/qblog.h               ocf/log.c
corosync/cpg.h           cpg/group.c
corosync/votequorum.h    cpg/votes.c\|cpg/quorum/device.c
corosync/cmap.h          cpg/corosync_map.h
corosync/cfg.h           cpg/link/cmap_config.c
corosync/quorum.h        cpg/membership.c
linux/rtnetlink.h        agents/vip/netlink.c
linux/inet_diag.h        agents/vip/sock_diag.c
linux/if_packet.h        agents/vip/packet.c\|cpg/quorum/ether.c
linux/watchdog.h         fencing/watchdog.c
openssl/                 cpg/link/sha256.c
linux/filter.h           agents/vip/packet.c
'

includes() {
	git ls-files --cached --others --exclude-standard \
	    ocf gauss fencing cpg agents cli packaging |
	grep '\.[ch]$' | while read -r file; do
		[ ! -e "$file" ] || grep -nH '^#include "' "$file"
	done
}

refused=$(
	# FOLDER FILE:LINE INCLUDED, against the table; a folder that is not in
	# it may include nothing.
	includes | sed 's/^\([^:]*\)\/\([^/:]*\):\([0-9]*\):#include "\([^"]*\)".*/\1 \1\/\2:\3 \4/' |
	awk -v table="$may_include" '
		function folder(path) { sub(/\/[^\/]*$/, "", path); return room(path) }
		function room(path) { return path ~ /^gauss\// ? "gauss" : path }
		BEGIN {
			n = split(table, lines, "\n")
			for (i = 1; i <= n; i++) {
				words = split(lines[i], word, " ")
				for (k = 2; k <= words; k++) {
					if (word[k] != "above") {
						may[word[1], word[k]]
						continue
					}
					for (above in keeper)
						may[word[1], above "/"]
				}
				if (word[1] ~ /^cpg\/(keeper|db_worker|metadatabase)/)
					keeper[word[1]]
			}
		}
		{ $1 = room($1) }
		$1 ~ /^cli/ && $3 ~ /^(ocf|cli\/common)\// { next }
		folder($3) != $1 && !(($1, folder($3) "/") in may) && !(($1, $3) in may) {
			print $2 ": " $1 " may not include " $3
		}'
	echo "$only_in" | while read -r header home; do
		[ -n "$header" ] || continue
		grep -rln "^#include <$header" --include='*.[ch]' \
		    ocf gauss fencing cpg agents cli packaging 2>/dev/null |
		grep -vx "$home" |
		sed "s|\$|: only $home may include <$header>|"
	done
)
[ -z "$refused" ] || { echo "$refused"; exit 1; }
