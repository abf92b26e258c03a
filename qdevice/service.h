/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * service.h - connects the parts of the quorum device, and runs its timers.
 */
#ifndef QDEVICE_SERVICE_H
#define QDEVICE_SERVICE_H

#include <stdbool.h>

struct why;

/* The event loop must be open. */
bool service_start(struct why *why);
/* Ends the event loop once decide_exit() allows it. */
void service_end_soon(void);
void service_stop(void);

#endif
