/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_trial.h - gaussha restore --trial: proves a backup and the archive by
 * recovering them, and deletes the result. It does not change the cluster, so
 * it neither asks nor locks out other commands.
 */
#ifndef CLI_RESTORE_RESTORE_TRIAL_H
#define CLI_RESTORE_RESTORE_TRIAL_H

#include <stdbool.h>

struct restore_order;
struct why;

/* Returns true if the order's time was reached. */
bool restore_trial(const struct restore_order *order, struct why *why);

#endif
