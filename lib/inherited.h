/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * inherited.h - resets what a child process inherits and must not keep.
 *
 * For use between fork and exec, or in a child without exec.
 */
#ifndef LIB_INHERITED_H
#define LIB_INHERITED_H

/* Restores the default for all signals, and unblocks them. */
void inherited_signals_reset(void);

/* Closes all descriptors from `first` on. */
void inherited_close_from(int first);

#endif
