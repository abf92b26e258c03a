/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/conf_trial.h"

#include "gauss/defect.h"
#include "tests/unit/captures.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

/* Runs a gaussdb that prints this output. */
static bool
try_output(const char *output, struct defect *ret_defect)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	char script[256];
	bool is_known;

	scratch_file(&scratch, "postgresql.conf",
	    "# a\nShared_Buffers = many\nshared_buffers = 1GB\ninclude 'b.conf'\n");
	scratch_file(&scratch, "b.conf", "max_connections = 1\r\n");
	scratch_file(&scratch, "output", output);
	snprintf(script, sizeof(script), "#!/bin/sh\ncat %s/output; exit 1\n",
	    scratch.datadir);
	scratch_program(&scratch, "gaussdb", script);
	is_known = conf_trial_run(
	    &instance, moment_after(moment_now(), 60000), ret_defect);
	scratch_drop(&scratch);
	return is_known;
}

static void
the_verdicts_of_a_real_server_are_understood(void)
{
	static const struct {
		const char *name;
		enum defect_kind kind;
		const char *place, *cause;
	} rows[] = {
		{ "trial-valid", DEFECT_NONE, "", "" },
		{ "trial-typo", DEFECT_SETTINGS, "line 859",
		    "log_min_duraton_statement" },
		{ "trial-syntax", DEFECT_SETTINGS, "line 859",
		    "near token \"MB\"" },
		{ "trial-include", DEFECT_SETTINGS, "no.conf", "No such file" },
		{ "trial-value", DEFECT_START, "line 2 of",
		    "postgresql.conf: invalid value" },
		{ "trial-range", DEFECT_START, "line 1 of",
		    "b.conf: 1 is outside" },
		{ "trial-conflict", DEFECT_START, "postgresql.conf",
		    ": max_wal_senders must be less" },
		{ "trial-level", DEFECT_START, "postgresql.conf",
		    "requires wal_level" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		const char *text = capture(rows[i].name);
		struct defect defect;

		CHECK(try_output(text + strcspn(text, "\n"), &defect));
		CHECK_EQ(defect.kind, rows[i].kind);
		CHECK(HAS_STR(defect.cause, rows[i].place) &&
		      HAS_STR(defect.cause, rows[i].cause));
	}
}

static void
a_missing_library_is_a_defect_and_silence_is_no_verdict(void)
{
	struct defect defect;

	CHECK(try_output(
	    "/a/bin/gaussdb: error while loading shared libraries: libx.so\n",
	    &defect));
	CHECK_STR(
	    defect.cause, "error while loading shared libraries: libx.so");
	CHECK(!try_output("0 LOG:  something\n", &defect) &&
	      IS_EQ(defect.kind, DEFECT_NONE));
}

static void
an_earlier_mention_of_the_directory_hides_no_error(void)
{
	struct defect defect;

	CHECK(try_output(
	    "LOG:  skipping " CONF_TRIAL_NOWHERE "/a\n"
	    "LOG:  syntax error in file\nFATAL:  it contains errors\n",
	    &defect));
	CHECK_EQ(defect.kind, DEFECT_SETTINGS);
}

CHECK_CASES(an_earlier_mention_of_the_directory_hides_no_error,
    the_verdicts_of_a_real_server_are_understood,
    a_missing_library_is_a_defect_and_silence_is_no_verdict)
