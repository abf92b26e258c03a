/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mot_files.h - the files of the memory-optimized tables (MOT), which the full
 * edition has if enable_incremental_checkpoint is off.
 *
 * MOT stores its tables in the directory chkpt_ID, which mot.ctrl names. Each
 * checkpoint writes a new such directory and deletes the former one. With
 * checkpoint_dir in mot.conf these files lie outside the data directory. A
 * backup or a kept copy then lacks them, and its server would replace those of
 * the cluster's server.
 */
#ifndef GAUSS_FILES_MOT_FILES_H
#define GAUSS_FILES_MOT_FILES_H

#include <stdbool.h>

struct instance;
struct why;

#define MOT_FILES_ELSEWHERE                                                    \
	"it sets checkpoint_dir, so backups and kept copies would lack the MOT tables: keep MOT's files in the data directory"

/* Returns true if this text of mot.conf sets checkpoint_dir.  Pure. */
bool mot_files_conf_moves(const char *text);

/*
 * Returns true if the file that mot_config_file names sets checkpoint_dir. The
 * name may be empty, for mot.conf.
 */
bool mot_files_are_elsewhere(const struct instance *instance, const char *name);

/* Returns false and sets *why if MOT is on and its files are elsewhere. */
bool mot_files_are_supported(const struct instance *instance, struct why *why);

/* Returns true if MOT's last checkpoint has a table. */
bool mot_files_have_tables(const struct instance *instance);

#endif
