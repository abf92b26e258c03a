/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/decide_no_data.h"

#include <string.h>

#include "lib/why.h"

/* The order matters: first the cases in which data could be hidden, then mere
 * obstacles. */
enum no_data
decide_no_data(const struct no_data_facts *facts)
{
	if (facts->has_data)
		return NO_DATA_OTHER;
	if (!facts->is_remembered)
		return NO_DATA_UNKNOWN;
	if (!facts->is_same_disk)
		return strlen(facts->mount_now) < strlen(facts->mount)
			   ? NO_DATA_NOT_MOUNTED
			   : NO_DATA_OTHER_DISK;
	if (strcmp(facts->leads_to, facts->directory) != 0)
		return NO_DATA_LINK;
	if (facts->stranger[0] != '\0')
		return NO_DATA_STRANGER;
	if (facts->moved != 0)
		return NO_DATA_MOVED;
	if (!facts->has_owner)
		return NO_DATA_NO_OWNER;
	if (facts->exists && facts->uid_now != 0 &&
	    facts->uid_now != facts->uid)
		return NO_DATA_OTHERS;
	if (!facts->has_parent)
		return NO_DATA_NO_PARENT;
	return NO_DATA_MAKE;
}

/* Pacemaker shows only the first 128 characters, so the remedy must be among
 * them. */
void
decide_no_data_why(
    const struct no_data_facts *facts, enum no_data verdict, struct why *why)
{
	const char *datadir = facts->datadir;
	struct why before;

	switch (verdict) {
	case NO_DATA_OTHER:
	case NO_DATA_MAKE:
		break;
	case NO_DATA_UNKNOWN:
		before = *why;
		why_set(why,
		    "%.350s: make one with gs_initdb and gs_ctl build, as on "
		    "a new node",
		    before.text);
		break;
	case NO_DATA_STRANGER:
		why_set(why,
		    "%.150s has no database, but %.100s: move that away, then "
		    "the database is built anew",
		    datadir, facts->stranger);
		break;
	case NO_DATA_LINK:
		why_set(why,
		    "%.120s has no database: repair the link, which led to "
		    "%.120s",
		    datadir, facts->directory);
		break;
	case NO_DATA_MOVED:
		why_set(why,
		    "%.120s was moved to %.120s, where process %d still "
		    "serves: end it, and move the directory back",
		    datadir, facts->moved_to, (int)facts->moved);
		break;
	case NO_DATA_NOT_MOUNTED:
		why_set(why,
		    "no database, and %.120s is not mounted: mount it, or type "
		    "gaussha rebuild NODE here if its data is lost",
		    facts->mount);
		break;
	case NO_DATA_OTHER_DISK:
		why_set(why,
		    "no database, and a new file system at %.120s: mount the "
		    "old one, or type gaussha rebuild NODE here",
		    facts->mount_now);
		break;
	case NO_DATA_NO_OWNER:
		why_set(why,
		    "%.150s has no database, and uid %u, as which it ran, is "
		    "no user of this node",
		    datadir, (unsigned)facts->uid);
		break;
	case NO_DATA_OTHERS:
		why_set(why,
		    "%.150s has no database, and belongs to uid %u, but the "
		    "database ran as uid %u: chown it",
		    datadir, (unsigned)facts->uid_now, (unsigned)facts->uid);
		break;
	case NO_DATA_NO_PARENT:
		why_set(why,
		    "%.150s has no database, and the directory above it is "
		    "missing: make that, then the database is built anew",
		    datadir);
		break;
	}
}
