/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/absence_log.h"

#include <string.h>

#include "cpg/corosync_service.h"
#include "lib/log.h"

#define MINUTE_MS 60000
#define LINES_MAX 3 /* a minute */

void
absence_log_add(
    struct absence_log *absence, const char *reason, struct moment now)
{
	if (absence->last.text[0] != '\0' &&
	    (strcmp(reason, absence->last.text) == 0 ||
		strcmp(reason, COROSYNC_STOPPED) == 0))
		return;
	if (moment_between_ms(absence->begun, now) >= MINUTE_MS) {
		absence->begun = now;
		absence->nlines = 0;
	}
	if (absence->nlines == LINES_MAX)
		return;
	absence->nlines++;
	log_warning("%s; it is tried again until corosync runs", reason);
	why_set(&absence->last, "%s", reason);
}
