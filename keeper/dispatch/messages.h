/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * messages.h - passes each message of the group to its handler, and excludes
 * keepers whose messages are missing or cannot be read.
 */
#ifndef KEEPER_DISPATCH_MESSAGES_H
#define KEEPER_DISPATCH_MESSAGES_H

#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"

struct keeper;
struct partition_group;

void messages_receive(struct keeper *keeper, uint32_t sender, const void *bytes,
    size_t nbytes, struct moment now);

/* These two functions detect a member of the group whose keeper sends no
 * messages; see cpg/silent_keeper.h. */
void messages_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now);
void messages_check_silence(struct keeper *keeper, struct moment now);

#endif
