/* SPDX-License-Identifier: GPL-2.0-or-later */
/* loss_cause.h - what a takeover by max_lag_bytes has lost, as a value and as
 * the cause in the history. */
#ifndef KEEPER_SERVICES_STORE_LOSS_CAUSE_H
#define KEEPER_SERVICES_STORE_LOSS_CAUSE_H

#include <stdbool.h>
#include <stdint.h>

/* The commits that a takeover loses at most. */
struct loss {
	uint64_t bytes; /* of WAL before the primary's last reported position */
	int64_t unreported_ms; /* time in which it may have committed more */
};

/* Writes the cause for the history, with the time rounded up to a tenth of a
 * second. Releases before 0.8.0 parse it, so its wording must not change.
 * ret_cause has HISTORY_CAUSE_MAX bytes. */
void loss_cause_write(const struct loss *loss, char *ret_cause);

/* Returns false for any other cause. */
bool loss_cause_read(const char *cause, struct loss *ret_loss);

#endif
