/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade.h - the number of the release, the option -u, and the settings of an
 * upgrade.
 */
#ifndef FACE_UPGRADE_H
#define FACE_UPGRADE_H

void upgrade_define_settings(void);

/* The value of -u. Exits if it is above the programs' number. */
void upgrade_set_working_number(const char *text);

#endif
