/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/corosync_log.h"

#include <string.h>

#include "cpg/corosync_service.h"
#include "lib/log.h"

#define MINUTE_MS 60000
#define LINES_MAX 3 /* a minute */

void
corosync_log_absence(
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

#define PAUSE_MS           60000
#define BAD_PACKET_LOG_MAX 32

static struct {
	uint32_t sender; /* 0: free */
	enum wire_fault fault;
	struct moment at;
} warnings[BAD_PACKET_LOG_MAX];

/* Returns the index of this entry, or that of the oldest one. */
static unsigned
find_entry(uint32_t sender, enum wire_fault fault)
{
	unsigned oldest = 0;

	for (unsigned i = 0; i < BAD_PACKET_LOG_MAX; i++) {
		if (warnings[i].sender == sender && warnings[i].fault == fault)
			return i;
		if (warnings[i].at.ms < warnings[oldest].at.ms)
			oldest = i;
	}
	return oldest;
}

static bool
may_warn(uint32_t sender, enum wire_fault fault, struct moment now)
{
	unsigned i = find_entry(sender, fault);

	if (warnings[i].sender == sender && warnings[i].fault == fault &&
	    moment_between_ms(warnings[i].at, now) < PAUSE_MS)
		return false;
	warnings[i].sender = sender;
	warnings[i].fault = fault;
	warnings[i].at = now;
	return true;
}

void
corosync_log_bad_packet(
    uint32_t sender, enum wire_fault fault, unsigned version, struct moment now)
{
	if (fault == WIRE_GOOD || !may_warn(sender, fault, now))
		return;
	if (fault == WIRE_OTHER_VERSION)
		log_warning(
		    "the keeper of node %u sends messages of version %u, and "
		    "this one reads version %u: they are dropped",
		    sender, version, WIRE_VERSION);
	else
		log_warning(
		    "node %u sent an unreadable message, which is dropped",
		    sender);
}
