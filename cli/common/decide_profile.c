/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/findings.h"
#include "cli/common/profile.h"

void
decide_profile(struct findings *findings)
{
	findings_type(
	    findings_add(findings, SEVERITY_WARNING, "host",
		"/etc/profile sets LD_LIBRARY_PATH or PYTHONPATH to the directory of openGauss's installer: programs of root, such as pcs, load libraries that the database's owner can replace"),
	    "in /etc/profile: move the lines with GPHOME to .bashrc of the database's owner, and log in again");
}
