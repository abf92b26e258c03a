/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/former_records.h"

#include <glob.h>

#include "cli/cluster/inquiry.h"
#include "cli/cluster/status_lookup.h"
#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "lib/own_files.h"
#include "lib/proc_table.h"
#include "protocol/files.h"

bool
decide_former_records(enum records_age own, const enum records_age others[],
    unsigned nothers, struct why *why)
{
	bool has_witness = false, has_rival = false;

	for (unsigned i = 0; i < nothers; i++) {
		has_witness |= others[i] == RECORDS_AFTER_KEY;
		has_rival |= others[i] == RECORDS_BEFORE_KEY;
	}
	if (own == RECORDS_AFTER_KEY && has_rival)
		return why_fail(why,
		    "this node's records are the cluster's: run gaussha prepare on the other node that gaussha status names");
	return (own == RECORDS_BEFORE_KEY && has_witness && !has_rival) ||
	       why_fail(why,
		   "it is unknown which node has another cluster's records: switch off the server that was added last, and remove or replace it");
}

static enum records_age
read_age(void)
{
	enum records_age age = RECORDS_NONE;
	struct stat key, record;
	glob_t paths = { 0 };

	if (glob(OWN_DIRECTORY_STATE "/*." STATE_SUFFIX_RECORD, 0, NULL,
		&paths) == 0)
		age = stat("/etc/corosync/authkey", &key) == 0
			  ? RECORDS_BEFORE_KEY
			  : RECORDS_UNKNOWN;
	for (size_t i = 0; age == RECORDS_BEFORE_KEY && i < paths.gl_pathc; i++)
		if (stat(paths.gl_pathv[i], &record) != 0)
			age = RECORDS_UNKNOWN;
		else if (record.st_mtime >= key.st_mtime)
			age = RECORDS_AFTER_KEY;
	globfree(&paths);
	return age;
}

static bool
serve_age(const void *arguments, struct json *data, struct why *why)
{
	(void)arguments, (void)why;
	json_number(data, "age", read_age());
	return true;
}

const struct envelope_command records_age_command = {
	.name = "records-age",
	.timeout_s = 10,
	.data = &records_reply_table,
	.serve = serve_age,
};

static bool
is_reported(void)
{
	SCOPED_STATUS status = { 0 };
	bool is_found = false;
	struct why why;

	if (!inquiry_status("", &status, &why))
		return false;
	EACH_ELEMENT (database, status.databases)
		is_found |= status_lookup_has_finding(
		    database, FINDING_FOREIGN_RECORDS, NULL);
	return is_found;
}

bool
former_records_find(bool *ret_are_former, struct why *why)
{
	enum records_age own = read_age(), others[SETTINGS_NODES_MAX];
	static struct remote_nodes nodes;

	*ret_are_former = false;
	if (!proc_daemon_runs("corosync", "root")) {
		*ret_are_former =
		    own != RECORDS_NONE && corosync_file_is_missing();
		return true;
	}
	if (own == RECORDS_NONE || !is_reported() || !remote_read(&nodes))
		return true;
	remote_ask_all(&nodes, &records_age_command, NULL);
	for (unsigned i = 0; i < nodes.n; i++) {
		const struct records_reply *reply = nodes.others[i].data;

		others[i] = nodes.others[i].has_succeeded && reply != NULL
				? (enum records_age)reply->age
				: RECORDS_UNKNOWN;
	}
	*ret_are_former = decide_former_records(own, others, nodes.n, why);
	return *ret_are_former;
}
