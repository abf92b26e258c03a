/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * storage_kind.h - checks that a database replicates its WAL from a primary to
 * standbys.
 *
 * openGauss has two other modes, in which it elects its primary itself: Paxos
 * (enable_dcf), and shared storage (ss_enable_dms, ss_enable_dss). gs_ctl
 * failover works in neither of them.
 */
#ifndef GAUSS_FILES_STORAGE_KIND_H
#define GAUSS_FILES_STORAGE_KIND_H

#include <stdbool.h>

struct instance;
struct why;

/* Reads postgresql.conf. Returns false if it enables another mode, and names
 * the setting in *why. Returns true if the file cannot be read. */
bool storage_kind_is_supported(
    const struct instance *instance, struct why *why);

#endif
