/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * instance_opening.h - opens an instance in a child process, because the disk
 * of its data directory may hang, and the keeper must not block.
 */
#ifndef KEEPER_INSTANCE_OPENING_H
#define KEEPER_INSTANCE_OPENING_H

#include <stdbool.h>
#include <sys/types.h>

#include "ocf/status.h"

struct instance;
struct request_registration;
struct why;

struct instance_opening {
	pid_t late; /* a child that has not returned in time; 0: none */
};

/*
 * As instance_open_registered(), but returns after a second at the latest, with
 * OCF_ERR_GENERIC if the disk does not respond. As long as it does not, further
 * calls fail immediately.
 */
enum ocf_status instance_opening_run(struct instance_opening *opening,
    const struct request_registration *registration, uid_t uid,
    struct instance *ret_instance, struct why *ret_flaw);

/* Returns true once after a call has failed because of the disk, when the disk
 * responds again. */
bool instance_opening_may_repeat(struct instance_opening *opening);

#endif
