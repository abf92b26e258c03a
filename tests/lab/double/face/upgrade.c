/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "upgrade.h"

#include "postgres.h"

#include <limits.h>

#include "fmgr.h"
#include "miscadmin.h"
#include "utils/guc.h"

/* That of 6.0.2, unless GAUSSHOME has a version.cfg. */
static int programs_number = 92974;
static int working_number;
static int mode, lockwait_timeout;
static bool is_inplace;

static void
read_programs_number(void)
{
	const char *home = getenv("GAUSSHOME");
	FILE *file =
	    home == NULL ? NULL : fopen(psprintf("%s/version.cfg", home), "r");
	int high, low;

	if (file == NULL)
		return;
	if (fscanf(file, "%*s %d.%d", &high, &low) == 2)
		programs_number = high * 1000 + low;
	fclose(file);
}

static void
assign_mode(int value, void *extra)
{
	(void)extra;
	if (mode != 0 && value == 0)
		working_number = programs_number;
}

static bool
check_inplace(bool *value, void **extra, GucSource source)
{
	(void)extra;
	(void)source;
	if (!*value || mode != 0)
		return true;
	GUC_check_errmsg(
	    "Can not set IsInPlaceUpgrade to true while not performing upgrade.");
	return false;
}

static void
assign_inplace(bool value, void *extra)
{
	(void)extra;
	if (value != is_inplace)
		allowSystemTableMods = value;
}

void
upgrade_define_settings(void)
{
	read_programs_number();
	working_number = programs_number;
	DefineCustomIntVariable("upgrade_mode", "openGauss", NULL, &mode, 0, 0,
	    INT_MAX, PGC_SIGHUP, 0, NULL, assign_mode, NULL);
	DefineCustomIntVariable("lockwait_timeout", "openGauss", NULL,
	    &lockwait_timeout, 1200000, 0, INT_MAX, PGC_SUSET, GUC_UNIT_MS,
	    NULL, NULL, NULL);
	DefineCustomBoolVariable("IsInplaceUpgrade", "openGauss", NULL,
	    &is_inplace, false, PGC_SUSET, GUC_NO_SHOW_ALL, check_inplace,
	    assign_inplace, NULL);
	/* For the scripts of tests/lab/harness/releases.py. */
	DefineCustomIntVariable("gaussface.programs", "openGauss", NULL,
	    &programs_number, programs_number, 0, INT_MAX, PGC_INTERNAL,
	    GUC_NO_SHOW_ALL, NULL, NULL, NULL);
}

void
upgrade_set_working_number(const char *text)
{
	working_number = atoi(text);
	if (working_number <= programs_number)
		return;
	write_stderr(
	    "gaussdb: invalid argument for option -u: \"%s\", GRAND_VERSION_NUM is %d\n",
	    text, programs_number);
	exit(1);
}

PG_FUNCTION_INFO_V1(face_working_version_num);
Datum
face_working_version_num(PG_FUNCTION_ARGS)
{
	(void)fcinfo;
	PG_RETURN_INT32(working_number);
}
