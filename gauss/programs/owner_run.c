/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/owner_run.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "lib/run.h"

void
owner_run_prepare(const struct instance *instance, const char *argv[],
    struct moment deadline, char ret_program[OWNER_RUN_PROGRAM_MAX],
    struct run *ret_run)
{
	snprintf(ret_program, OWNER_RUN_PROGRAM_MAX, "%s/bin/%s",
	    instance->gausshome, argv[0]);
	argv[0] = ret_program;
	memset(ret_run, 0, sizeof(*ret_run));
	ret_run->argv = argv;
	ret_run->env = instance_environment(instance);
	/* always exists, and is not on the data's disk */
	ret_run->directory = "/";
	ret_run->home = instance->gausshome;
	ret_run->uid = instance->uid == geteuid() ? 0 : instance->uid;
	ret_run->gid = instance->gid;
	ret_run->deadline = deadline;
}
