/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * opts_file.h - reads from postmaster.opts which installation last ran an
 * instance, and in which role.
 */
#ifndef GAUSS_FILES_OPTS_FILE_H
#define GAUSS_FILES_OPTS_FILE_H

#include <stdbool.h>
#include <stddef.h>

#include "gauss/role.h"

struct instance;

/*
 * Extracts "/opt/og" from "/opt/og/bin/gaussdb ...". Returns false and leaves
 * *ret_gausshome unchanged if the text does not begin like that, or does not
 * fit.
 */
bool opts_file_parse_gausshome(
    const char *text, char *ret_gausshome, size_t size);

/* As opts_file_parse_gausshome(), for the instance's file. */
bool opts_file_gausshome(
    const struct instance *instance, char *ret_gausshome, size_t size);

/* Returns ROLE_PRIMARY or ROLE_NORMAL if the last server accepted writes,
 * otherwise ROLE_UNKNOWN. openGauss updates the file at a promotion. */
enum role opts_file_role(const struct instance *instance);

#endif
