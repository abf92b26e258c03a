/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * host.h - the functions of the keeper's boundary (io.h) that are not in a
 * library.
 */
#ifndef KEEPER_DISPATCH_HOST_H
#define KEEPER_DISPATCH_HOST_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "ocf/status.h"

struct instance;
struct request_registration;
struct why;

/* Returns the wall clock in microseconds since 1970. */
int64_t host_clock_us(void);

/* An instance is opened in a child process, because the disk of its data
 * directory may hang. */
struct instance_opening {
	pid_t late; /* a child process that has timed out; 0: none */
};

/*
 * As instance_open_registered(), but returns after a second at the latest, with
 * OCF_ERR_GENERIC if the disk does not respond. Further calls fail immediately
 * until the disk responds again.
 *
 * The event loop waits meanwhile, because the agent that registers the database
 * needs the result. Even the shortest stall that a cluster can be set to
 * tolerate is longer than a second.
 */
enum ocf_status host_open_instance(struct instance_opening *opening,
    const struct request_registration *registration, uid_t uid,
    struct instance *ret_instance, struct why *ret_problem);

/*
 * After host_open_instance() has failed because of the disk, returns true once
 * when the disk responds again.
 */
bool host_may_open_again(struct instance_opening *opening);

#endif
