/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pcsd_files.h - do these files exist on another node?
 *
 * Before there is a cluster, only pcsd connects the nodes.  Its request
 * check_sbd, by which pcs looks for SBD's disks, reports whether paths exist
 * and changes nothing.  No command of pcs sends it alone, so curl does.
 */
#ifndef CLI_SETUP_PCSD_FILES_H
#define CLI_SETUP_PCSD_FILES_H

#include <stdbool.h>

struct why;

/* paths ends with NULL.  Returns false and sets *why if there is no answer for
 * every path. */
bool pcsd_files_exist(const char *node, const char *const paths[],
    bool ret_exist[], struct why *why);

/* The part that reads pcsd's reply. */
bool pcsd_files_parse(const char *reply, const char *const paths[],
    bool ret_exist[], struct why *why);

#endif
