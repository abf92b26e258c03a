/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * history_code.h - encodes a history entry for other nodes and for the disk.
 *
 * GaussHA versions before 0.8.0 have no entry.details, and express a possible
 * loss in the words of the cause. Those words are converted into details here,
 * and nowhere else. The details are encoded only if the cause does not imply
 * them, so most histories keep the format that release 0.1.0 can read.
 */
#ifndef KEEPER_SERVICES_STORE_HISTORY_CODE_H
#define KEEPER_SERVICES_STORE_HISTORY_CODE_H

#include <stdbool.h>

#include "keeper/services/store/history.h"

struct wire_in;
struct wire_out;

/*
 * These encode and decode the fields that all GaussHA versions know.
 * history_code_get() derives entry.details from the cause.
 */
void history_code_put(
    struct wire_out *out, const struct promotion_entry *entry);
void history_code_get(struct wire_in *in, struct promotion_entry *ret_entry);

/* Returns the details that follow from the wording of this cause. */
struct promotion_details history_code_imply(const char *cause);
bool history_code_needs_details(const struct promotion_entry *entry);

/*
 * Encode and decode the details as an optional block. If it is missing, the
 * entry is left as it is.
 */
void history_code_put_details(
    struct wire_out *out, const struct promotion_entry *entry);
void history_code_get_details(
    struct wire_in *in, struct promotion_entry *entry);

#endif
