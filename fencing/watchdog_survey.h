/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * watchdog_survey.h - finds the node's watchdog devices and their properties.
 *
 * No device is opened, because that would start it. Only /dev, /sys and /proc
 * are read, so no disk can delay the keeper. The argument `root` is a prefix
 * for these paths; it is "", except in tests.
 */
#ifndef FENCING_WATCHDOG_SURVEY_H
#define FENCING_WATCHDOG_SURVEY_H

#include "fencing/decide_watchdog.h"

/* Returns true in a virtual machine. It can take some milliseconds. */
bool watchdog_survey_is_virtual(const char *root);

/*
 * Lists all watchdog devices if `wanted` is WATCHDOG_DEFAULT, otherwise only
 * the device at that path, if it exists. Does not find the programs that have
 * them open.
 */
void watchdog_survey(const char *root, const char *wanted, bool is_virtual,
    struct watchdog_survey *ret_survey);

/*
 * Reads the properties of the watchdog device at a single path. Returns false
 * if it does not exist.
 */
bool watchdog_survey_device(
    const char *root, const char *path, struct watchdog_traits *ret_device);

/* Finds the programs that have the devices open. It reads the descriptors of
 * all processes, so it needs root and is too slow for the keeper. */
void watchdog_survey_holders(const char *root, struct watchdog_survey *survey);

/* Returns true if a text with softdog's options, from the kernel's log or from
 * modprobe, has one that prevents or delays the reset. */
bool watchdog_survey_disarms_softdog(const char *options);

#endif
