/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/loss_cause.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "keeper/services/store/history.h"

#define BEGIN  HISTORY_LAG
#define MIDDLE " bytes of reported WAL, and at most "
#define END    " s of later commits"

void
loss_cause_write(const struct loss *loss, char *ret_cause)
{
	int64_t tenths = (loss->unreported_ms + 99) / 100;

	snprintf(ret_cause, HISTORY_CAUSE_MAX,
	    BEGIN "%" PRIu64 MIDDLE "%" PRId64 ".%d" END, loss->bytes,
	    tenths / 10, (int)(tenths % 10));
}

bool
loss_cause_read(const char *cause, struct loss *ret_loss)
{
	char again[HISTORY_CAUSE_MAX];
	unsigned seconds, tenths;
	struct loss loss;

	if (sscanf(cause, BEGIN "%10" SCNu64 MIDDLE "%7u.%1u", &loss.bytes,
		&seconds, &tenths) != 3)
		return false;
	loss.unreported_ms = (int64_t)seconds * 1000 + (int64_t)tenths * 100;
	/*
	 * sscanf() also accepts signs and blanks, and ignores the end of the
	 * text, so compare with the exact wording. A note about ended sessions
	 * may follow after a semicolon.
	 */
	loss_cause_write(&loss, again);
	if (strcspn(cause, ";") != strlen(again) ||
	    strncmp(again, cause, strlen(again)) != 0)
		return false;
	*ret_loss = loss;
	return true;
}
