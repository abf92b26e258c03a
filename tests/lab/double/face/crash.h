/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * crash.h - a crashed postmaster remains while its child traces it and writes a
 * dump. The dump is not finished while the file .double/slow_dump exists.
 * A server crashes at its start if a WAL file that it needs is empty.
 */
#ifndef DOUBLE_CRASH_H
#define DOUBLE_CRASH_H

void crash_init(void);

#endif
