/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * owner_run.h - runs openGauss's programs as the database's owner.
 */
#ifndef GAUSS_PROGRAMS_OWNER_RUN_H
#define GAUSS_PROGRAMS_OWNER_RUN_H

#include <limits.h>

#include "lib/moment.h"

struct instance;
struct run;

#define OWNER_RUN_PROGRAM_MAX (PATH_MAX + 32)

/*
 * Fills in all input members of *ret_run. argv[0] is the name of a program in
 * the installation's bin; it is replaced by ret_program, which receives the
 * full path. argv and ret_program must remain valid during the run, and the
 * environment is valid until the next call.
 */
void owner_run_prepare(const struct instance *instance, const char *argv[],
    struct moment deadline, char ret_program[OWNER_RUN_PROGRAM_MAX],
    struct run *ret_run);

#endif
