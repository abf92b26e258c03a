/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/server_files.h"

#include <string.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define COMMAND "/opt/openGauss/bin/gaussdb \"-D\" \"/data/dn1\""

static void
the_installation_is_read_from_the_file(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	char home[32];

	CHECK(!server_opts_gausshome(&instance, home, sizeof(home)));
	scratch_file(&scratch, "postmaster.opts", COMMAND "\n");
	CHECK(server_opts_gausshome(&instance, home, sizeof(home)));
	CHECK_STR(home, "/opt/openGauss");
	scratch_drop(&scratch);
}

static void
the_server_tells_its_installation(void)
{
	char home[16] = "untouched";

	CHECK(
	    !server_opts_parse_gausshome("gaussdb \"-D\"", home, sizeof(home)));
	CHECK(!server_opts_parse_gausshome(
	    "/bin/gaussdb \"-D\"", home, sizeof(home)));
	CHECK(!server_opts_parse_gausshome(
	    "/opt/a/longer/one/bin/gaussdb \"-D\"", home, sizeof(home)));
	CHECK(!server_opts_parse_gausshome(
	    "/og/bin/x \"/bin/gaussdb \"", home, sizeof(home)));
	CHECK_STR(home, "untouched");
	CHECK(server_opts_parse_gausshome(
	    "/opt/o g/bin/gaussdb \"-D\" \"/d\"\n", home, sizeof(home)));
	CHECK_STR(home, "/opt/o g");
}

CHECK_CASES(
    the_server_tells_its_installation, the_installation_is_read_from_the_file)
