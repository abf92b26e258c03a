/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/watchdog_notice.h"

#include <string.h>

#include "cli/check/decide_host_watchdog.h"
#include "cli/inquiry.h"
#include "cli/status_lookup.h"
#include "cli/table.h"

static void
print_cause(const struct host_watchdog_verdict *verdict, FILE *out)
{
	table_say_format(out, "# On this node %s.", verdict->objections.text);
	fprintf(out, "# To get a watchdog:\n#     %s\n", verdict->remedy);
}

void
watchdog_notice_soft(const struct host_watchdog_verdict *verdict,
    const char *database, FILE *out)
{
	fputs(
	    "# WARNING: with lease=soft no node uses a watchdog, so nothing reboots a primary whose\n"
	    "# keeper hangs. Clients may then read old data, two nodes may have the virtual IP, and\n"
	    "# with sync_least=0, as in a pair, acknowledged commits may be lost.\n",
	    out);
	if (verdict->kind == HOST_WATCHDOG_NONE)
		print_cause(verdict, out);
	fprintf(out,
	    "# When \"gaussha prepare\" finds a watchdog on every node, and the database exists:\n"
	    "#     pcs resource update %s lease=watchdog\n",
	    database);
	(void)fflush(out);
}

void
watchdog_notice_lack(const struct host_watchdog_verdict *verdict,
    const char *database, FILE *out)
{
	if (verdict->kind == HOST_WATCHDOG_SOFTDOG ||
	    verdict->kind == HOST_WATCHDOG_HARDWARE)
		return;
	fputs("# WARNING: a node without a watchdog is not promoted.\n", out);
	print_cause(verdict, out);
	fprintf(out,
	    "# Or do without, at the risk of lost commits if a primary's keeper hangs:\n"
	    "#     pcs resource update %s lease=soft\n",
	    database);
	(void)fflush(out);
}

void
watchdog_notice_nodes(const struct json_value *database, FILE *out)
{
	char buf[32];

	for (const struct json_value *node = json_read_first(database, "nodes");
	     node != NULL; node = node->next)
		if (strcmp(json_read_text(node, "guard"), "no watchdog") == 0)
			table_say_format(out,
			    "# WARNING: %s has no watchdog that works, and is not promoted: \"gaussha check\" there has the remedy.",
			    status_lookup_name(node, buf));
	(void)fflush(out);
}

void
watchdog_notice_cluster(const char *database, FILE *out)
{
	struct json_document document;
	struct why why;

	if (!inquiry_document(REQUEST_STATUS, database, &document, &why))
		return;
	watchdog_notice_nodes(json_read_first(document.root, "databases"), out);
	json_read_close(&document);
}
