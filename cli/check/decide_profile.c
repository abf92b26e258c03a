/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/findings.h"
#include "cli/check/profile.h"

void
decide_profile(struct findings *findings)
{
	findings_type(
	    findings_add(findings, SEVERITY_WARNING, "host",
		"root's environment or /etc/profile sets LD_LIBRARY_PATH or PYTHONPATH to a directory of another user, as openGauss's installer does: programs of root, such as pcs, load libraries that this user can replace"),
	    "in /etc/profile, /etc/profile.d and root's .bashrc: move the lines with GPHOME or GAUSSHOME to .bashrc of the database's owner, and log in again");
}
