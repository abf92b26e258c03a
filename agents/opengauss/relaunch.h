/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * relaunch.h - stops the instance if it runs, and starts it as a standby or
 * cascade standby.
 */
#ifndef OPENGAUSS_RELAUNCH_H
#define OPENGAUSS_RELAUNCH_H

#include <stdbool.h>

#include "agents/opengauss/launch.h"
#include "lib/moment.h"

struct observer;
struct why;

/* Call keeper_stand_down() first. */
bool relaunch(struct observer *observer, enum launch_until until,
    struct moment deadline, struct why *why);

#endif
