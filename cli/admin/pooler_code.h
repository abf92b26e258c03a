/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pooler_code.h - encodes what a command with --pooler sends to its guards.
 * Pure.  Since 0.7.0.
 */
#ifndef CLI_ADMIN_POOLER_CODE_H
#define CLI_ADMIN_POOLER_CODE_H

#include "cli/arguments.h"
#include "gauss/sessions/session.h"
#include "lib/wire.h"

#define POOLER_ORDER_MAX 4096

/* The standard input of a guard, as lines of "KEY VALUE".  Unknown keys are
 * skipped. */
struct pooler_order {
	char group[WIRE_NAME_MAX]; /* the process group of this pause */
	char database[WIRE_NAME_MAX];
	unsigned npoolers;
	char poolers[POOLERS_MAX][CONNINFO_MAX];
};

void pooler_order_format(
    const struct pooler_order *order, char ret_text[POOLER_ORDER_MAX]);
bool pooler_order_parse(const char *text, struct pooler_order *ret_order);

/* The group's only message has a bit for each pooler of the order that may be
 * paused.  pooler_message_put() returns its size. */
size_t pooler_message_put(unsigned char *buf, size_t size, unsigned paused);
bool pooler_message_get(const void *bytes, size_t nbytes, unsigned *ret_paused);

#endif
