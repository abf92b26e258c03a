/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/environment.h"

#include "agents/opengauss/observe.h"
#include "protocol/params.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct opengauss_params params;
static struct agent_observer observer;

/* Of a resource that nothing is remembered of. */
static bool
finds(const struct scratch *scratch, const char *envfile, const char *text)
{
	params.envfile = envfile;
	observer.params = &params;
	observer.resource = "no-such-resource";
	observer.instance = scratch_instance(scratch);
	strcpy(observer.instance.home, scratch->datadir);
	environment_find(&observer);
	if (strcmp(observer.instance.environment.text, text) == 0)
		return true;
	printf("found: %s\n", observer.instance.environment.text);
	return false;
}

static void
the_owner_s_shell_counts_where_it_is_for_this_installation(void)
{
	struct scratch scratch = scratch_make();
	char text[512];

	CHECK(finds(&scratch, "", ""));
	snprintf(text, sizeof(text), "export GAUSSHOME=%s\nexport PGHOST=/t\n",
	    scratch.gausshome);
	scratch_file(&scratch, ".bashrc", text);
	CHECK(finds(&scratch, "", "PGHOST=/t\n"));
	scratch_file(
	    &scratch, ".bashrc", "export GAUSSHOME=/other\nexport PGHOST=/t\n");
	CHECK(finds(&scratch, "", ""));
	scratch_drop(&scratch);
}

static void
a_file_that_is_named_comes_first(void)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX];

	scratch_file(&scratch, ".bashrc", "export GAUSSLOG=/wrong\n");
	scratch_file(&scratch, "env", "export GAUSSLOG=/l\n");
	snprintf(path, sizeof(path), "%s/env", scratch.datadir);
	CHECK(finds(&scratch, path, "GAUSSLOG=/l\n"));
	CHECK(finds(&scratch, "/nonexistent", ""));
	scratch_drop(&scratch);
}

CHECK_CASES(the_owner_s_shell_counts_where_it_is_for_this_installation,
    a_file_that_is_named_comes_first)
