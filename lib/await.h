/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * await.h - waits for a condition that has no event:
 *
 *	while (!is_ready(subject))
 *		if (!await_again(deadline, POLL_MS))
 *			return false;
 */
#ifndef LIB_AWAIT_H
#define LIB_AWAIT_H

#include "lib/moment.h"

/* Sleeps for pause_ms and returns true, or returns false at once if the
 * deadline has passed. */
bool await_again(struct moment deadline, int pause_ms);

#endif
