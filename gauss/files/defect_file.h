/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * defect_file.h - the result of the agent's last examination of its node, in
 * /run/gaussha/RESOURCE.defect.
 *
 * The keeper reads it from there, because requests have no room for it and
 * must keep their layout for earlier releases.
 */
#ifndef GAUSS_FILES_DEFECT_FILE_H
#define GAUSS_FILES_DEFECT_FILE_H

#include <stdint.h>

#include "gauss/decide_defect.h"

/* Stored as it is. A later release may only add members at the end. */
struct defect_file {
	struct defect worst;
	/* The last result of conf_trial.h, and the stamp of requirements.h for
	 * which it holds. */
	struct defect trial;
	uint32_t stamp;
	/* When the trial is repeated, in seconds since boot; 0: never. */
	uint32_t repeat_s;
};

/* A missing or damaged file reads as no defect and no trial. */
void defect_file_read(
    const char *directory, const char *resource, struct defect_file *ret_file);

/* Writes the file if its content changes. Returns 0 or -errno. */
int defect_file_write(const char *directory, const char *resource,
    const struct defect_file *file);

#endif
