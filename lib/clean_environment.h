/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * clean_environment.h - the environment of root's child processes.
 *
 * openGauss's installer adds directories of the database's owner to root's
 * PATH, LD_LIBRARY_PATH and PYTHONPATH.  The owner could replace programs,
 * libraries and modules there, which root would then run.
 */
#ifndef LIB_CLEAN_ENVIRONMENT_H
#define LIB_CLEAN_ENVIRONMENT_H

#include <stdbool.h>

/* This variable keeps the value of LD_LIBRARY_PATH that
 * clean_environment_restart() has removed. */
#define CLEAN_ENVIRONMENT_LIBRARIES "GAUSSHA_IGNORED_LIBRARY_PATH"

/*
 * In a child before exec: removes the variables by which the C library, a
 * shell, another interpreter, libpq, OpenSSL or Pacemaker's tools would load or
 * write a file of the owner's choice, and from PATH each directory that
 * another user can change or redirect.  Does nothing if the caller is not root.
 */
void clean_environment(void);

/* Returns true if the caller is root, and the variable lists a directory that
 * another user can change or redirect. */
bool clean_environment_names_others(const char *variable);

/* If clean_environment_names_others() is true for LD_LIBRARY_PATH, executes
 * this program again without that variable, so that libpq and the name services
 * come from the system. */
void clean_environment_restart(char **argv);

#endif
