/* SPDX-License-Identifier: GPL-2.0-or-later */
/* loss_cause.h - what a takeover by max_lag_bytes has lost, as a value and as
 * the cause in the history. */
#ifndef KEEPER_SERVICES_STORE_LOSS_CAUSE_H
#define KEEPER_SERVICES_STORE_LOSS_CAUSE_H

#include <stdbool.h>
#include <stdint.h>

/* An upper bound for the commits that a takeover by max_lag_bytes loses. */
struct loss {
	/*
	 * WAL that the standby lacks, up to the primary's last reported
	 * position.
	 */
	uint64_t bytes;
	/* How long the primary may have committed after that report. */
	int64_t unreported_ms;
};

/*
 * Writes the cause for the history, with the time rounded up to a tenth of a
 * second. GaussHA versions before 0.8.0 parse this text, so its wording must
 * not change. ret_cause has HISTORY_CAUSE_MAX bytes.
 */
void loss_cause_write(const struct loss *loss, char *ret_cause);

/* Parses a text of loss_cause_write(). Returns false for any other cause. */
bool loss_cause_read(const char *cause, struct loss *ret_loss);

#endif
