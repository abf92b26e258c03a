/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gausshad-export - writes the history that it receives from the keeper
 * (keeper/features/history/export_request.h) to the metadatabase, and ends. Not
 * for use by hand. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "gauss/programs/owner_process.h"
#include "keeper/features/history/export.h"
#include "keeper/features/history/export_request.h"
#include "keeper/services/sql/worker_exec.h"

/* Terminates all strings in the request. */
static void
end_texts(struct export_request *request)
{
	request->conninfo[sizeof(request->conninfo) - 1] = '\0';
	request->cluster[sizeof(request->cluster) - 1] = '\0';
	request->database[sizeof(request->database) - 1] = '\0';
	request->node[sizeof(request->node) - 1] = '\0';
	for (unsigned i = 0; i < HISTORY_MAX; i++) {
		struct export_promotion *entry = &request->entries[i];

		entry->from[sizeof(entry->from) - 1] = '\0';
		entry->to[sizeof(entry->to) - 1] = '\0';
		entry->cause[sizeof(entry->cause) - 1] = '\0';
	}
	for (unsigned i = 0; i < FENCINGS_MAX; i++) {
		struct fencing *entry = &request->fencings.entries[i];

		entry->target[sizeof(entry->target) - 1] = '\0';
		entry->by[sizeof(entry->by) - 1] = '\0';
		entry->device[sizeof(entry->device) - 1] = '\0';
		entry->proof[sizeof(entry->proof) - 1] = '\0';
	}
}

static bool
send_answer(const struct export_request_answer *answer)
{
	return send(WORKER_EXEC_FD, answer, sizeof(*answer), MSG_NOSIGNAL) ==
	       (ssize_t)sizeof(*answer);
}

static void
run_export(struct export_request *request)
{
	struct export_request_answer answer = { .kind = EXPORT_REQUEST_DONE };

	if (!export_make(request, send_answer, &answer.why))
		answer.kind = EXPORT_REQUEST_FAILED;
	(void)send_answer(&answer);
}

int
main(int argc, char **argv)
{
	static struct export_request request;
	static struct instance instance;
	ssize_t n;

	(void)argv;
	(void)prctl(PR_SET_NAME, "gausshad-export");
	do
		n = argc == 1
			? recv(WORKER_EXEC_FD, &request, sizeof(request), 0)
			: -1;
	while (n < 0 && argc == 1 && errno == EINTR);
	if (n != (ssize_t)sizeof(request)) {
		fprintf(stderr, "gausshad-export: gausshad starts this\n");
		return EXIT_FAILURE;
	}
	end_texts(&request);
	memcpy(&instance, &request.instance, sizeof(request.instance));
	owner_setuid_begin(&instance, WORKER_EXEC_FD, request.parent);
	run_export(&request);
	return EXIT_SUCCESS;
}
