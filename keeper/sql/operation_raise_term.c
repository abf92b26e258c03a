/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include <inttypes.h>

#include "gauss/files/term_file.h"
#include "lib/why.h"

/* Writes the term to a file, and then requests the primary's position, because
 * the primary reads the file at that moment. */
bool
operation_raise_term(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct why *why = &answer->why;
	enum session_failure failure;
	struct server_state state;

	if (!operation_connect(context, request->deadline, &failure, why) ||
	    !operation_state(context, request->deadline, &state, why))
		return false;
	if (state.role != ROLE_PRIMARY) {
		why_set(why,
		    "the database runs as %s: only a primary takes a "
		    "term so",
		    role_text(state.role));
		return false;
	}
	if (!term_file_write(context->instance, request->term, why) ||
	    !operation_state(context, request->deadline, &state, why))
		return false;
	if (state.term >= request->term)
		return true;
	why_set(why, "the database has the term %" PRIu64 " and not %" PRIu64,
	    state.term, request->term);
	return false;
}
