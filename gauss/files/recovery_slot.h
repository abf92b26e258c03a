/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * recovery_slot.h - finds the replication slot that marks an instance as being
 * restored from an archive. While the slot exists, openGauss refuses
 * disable_conn() on a standby: "can not execute in obs recovery mode".
 */
#ifndef GAUSS_FILES_RECOVERY_SLOT_H
#define GAUSS_FILES_RECOVERY_SLOT_H

#include <stdbool.h>
#include <stddef.h>

#define RECOVERY_SLOT_MAX 64

struct instance;

/* Finds the first such slot; returns false if there is none. Reads the slots'
 * files, because no SQL function shows this. */
bool recovery_slot_find(
    const struct instance *instance, char ret_name[RECOVERY_SLOT_MAX]);

/* Returns true if the content of a slot's state file marks it as such a
 * slot. */
bool recovery_slot_is_one(const char *bytes, size_t n);

#endif
