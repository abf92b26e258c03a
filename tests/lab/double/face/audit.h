/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * audit.h - records logins in audit_directory, if that exists. While its disk
 * is full, a login waits as soon as openGauss's pipe would be full too.
 */
#ifndef DOUBLE_AUDIT_H
#define DOUBLE_AUDIT_H

void audit_login(void);

#endif
