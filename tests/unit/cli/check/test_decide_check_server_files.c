/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_server_files.h"

#include <string.h>

#include "cli/check/findings.h"
#include "tests/unit/check.h"

static struct findings findings;

static bool
finds(const struct check_server_files *files, enum severity severity,
    const char *what, const char *remedy)
{
	findings.n = 0;
	decide_check_server_files(files, "db", "omm", "/data", &findings);
	return IS_EQ(findings.n, 1) &&
	       IS_EQ(findings.list[0].severity, severity) &&
	       HAS_STR(findings.list[0].what.text, what) &&
	       HAS_STR(findings.list[0].remedy, remedy);
}

static void
each_of_them_is_found_with_its_remedy(void)
{
	struct check_server_files lost = { .lost_socket = "/tmp/.s.PGSQL.1" },
				  single = { .has_single_log = true },
				  missing = { .nmissing = 1,
					  .missing = { { "log_directory",
					      "/run/log" } } };

	CHECK(finds(&lost, SEVERITY_WARNING, "/tmp/.s.PGSQL.1 is missing",
	    "gaussha restart"));
	CHECK(finds(&missing, SEVERITY_WARNING,
	    "/run/log, which log_directory names, does not exist",
	    "/etc/tmpfiles.d"));
	CHECK(finds(&single, SEVERITY_NOTE, "logging_collector is off",
	    "logging_collector=on"));
}

static void
sound_files_are_no_finding(void)
{
	static const struct check_server_files files;

	CHECK(!finds(&files, SEVERITY_OK, "", "") && IS_EQ(findings.n, 0));
}

CHECK_CASES(each_of_them_is_found_with_its_remedy, sound_files_are_no_finding)
