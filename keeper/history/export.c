/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/history/export.h"

#include "gauss/sessions/session.h"
#include "gauss/sessions/session_conninfo.h"
#include "keeper/history/event_row.h"
#include "keeper/history/export_request.h"

static bool
write_events(struct session *session, const struct export_request *request,
    struct moment deadline,
    bool (*send_answer)(const struct export_request_answer *answer),
    struct why *why)
{
	if (!event_row_look(session, deadline, why))
		return false;
	for (unsigned i = 0; i < request->n && i < HISTORY_MAX; i++) {
		const struct promotion_entry *entry = &request->entries[i];
		struct export_request_answer answer = {
			.word = EXPORT_REQUEST_TOLD,
			.term = entry->term,
			.when_s = entry->when_s,
		};

		if (!event_row_make(session, request, entry, deadline, why))
			return false;
		if (!send_answer(&answer)) {
			why_set(why, "the keeper has gone");
			return false;
		}
	}
	for (unsigned i = 0; i < request->fencings.n && i < FENCINGS_MAX; i++)
		if (!event_row_make_fencing(session, request,
			&request->fencings.entries[i], deadline, why))
			return false;
	return true;
}

bool
export_make(const struct export_request *request,
    bool (*send_answer)(const struct export_request_answer *answer),
    struct why *why)
{
	struct moment deadline = moment_after(moment_now(), EXPORT_REQUEST_MS);
	struct session *session =
	    session_open_conninfo(request->conninfo, deadline, why);
	bool ok = session != NULL &&
		  write_events(session, request, deadline, send_answer, why);

	session_close(session);
	return ok;
}
