/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * surveys.h - waits until the keepers have read changed configuration files,
 * which they do every few seconds.
 */
#ifndef CLI_ADMIN_SURVEYS_H
#define CLI_ADMIN_SURVEYS_H

/* Returns once every running instance has reported the settings that are in its
 * files at present, or after a timeout. */
void surveys_await(const char *database);

#endif
