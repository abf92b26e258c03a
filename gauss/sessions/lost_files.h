/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lost_files.h - finds a file of a relation that the server has failed to open
 * or read.
 *
 * An error in the server's log is only a hint: a client can write any text
 * there, and the relation may have been dropped since. So the file must still
 * be unusable, and the catalog must still name it.
 */
#ifndef GAUSS_SESSIONS_LOST_FILES_H
#define GAUSS_SESSIONS_LOST_FILES_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/files/data_files.h"
#include "lib/moment.h"

struct instance;

/* The main fork of a relation, such as base/16384/16385.1. */
struct relation_file {
	char name[BAD_FILE_NAME_MAX];
	uint32_t database; /* its OID; 0 for a shared catalog */
	uint32_t filenode, segment;
	uint32_t block; /* the block number in the log message, or 0 */
};

/* Finds the name of a relation's file in a log message of any language.
 * Pure. */
bool lost_files_parse(const char *message, struct relation_file *ret_file);

/*
 * Looks for a relation's file that the server cannot read, and updates
 * files->lost and files->is_loss_confirmed. Both must hold the previous result,
 * because the error about that file may no longer be near the end of the log.
 * Call this in a child process that has become the owner.
 */
void lost_files_find(const struct instance *instance, struct moment deadline,
    struct data_files *files);

#endif
