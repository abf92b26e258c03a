/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_host.h"

#include "tests/unit/check.h"

/* As gs_preinstall of openGauss-OM writes them. */
static void
the_installers_lines_are_found(void)
{
	CHECK(host_profile_names_libraries(
	    "umask 022\nexport GPHOME=/opt/huawei/tool\n"
	    "export LD_LIBRARY_PATH=$GPHOME/lib:$LD_LIBRARY_PATH\n"));
	CHECK(host_profile_names_libraries("export PYTHONPATH=$GPHOME/lib"));
}

static void
other_lines_are_an_administrators(void)
{
	CHECK(!host_profile_names_libraries(""));
	CHECK(!host_profile_names_libraries(
	    "export PATH=$GPHOME/script:$PATH\n"));
	CHECK(
	    !host_profile_names_libraries("# export PYTHONPATH=$GPHOME/lib\n"));
	CHECK(!host_profile_names_libraries(
	    "export LD_LIBRARY_PATH=/opt/x/lib\n"));
}

CHECK_CASES(the_installers_lines_are_found, other_lines_are_an_administrators)
