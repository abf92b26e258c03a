/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vigil.h - replaces pidfd on kernels before Linux 5.3.
 *
 * A helper process checks /proc every 10 ms until the watched process has
 * exited. It is not a child of the caller, and exits when the caller closes the
 * descriptor.
 */
#ifndef GAUSS_PROGRAMS_VIGIL_H
#define GAUSS_PROGRAMS_VIGIL_H

#include <sys/types.h>

/*
 * Returns a descriptor that becomes readable when the process exits; the caller
 * closes it. Returns -1 and sets errno on failure, ESRCH if there is no such
 * process.
 *
 * The descriptor also becomes readable if the helper process is killed, so a
 * caller that depends on the process's death must check again.
 */
int vigil_open(pid_t pid);

#endif
