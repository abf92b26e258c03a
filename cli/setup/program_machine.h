/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * program_machine.h - finds the processor that a program was built for. Pure.
 */
#ifndef CLI_SETUP_PROGRAM_MACHINE_H
#define CLI_SETUP_PROGRAM_MACHINE_H

#include <stddef.h>

/*
 * Returns the processor's name as "uname -m" prints it, for a program that
 * begins with these bytes. Returns NULL for a script, and for a processor that
 * openGauss is not published for.
 */
const char *program_machine(const char *bytes, size_t n);

#endif
