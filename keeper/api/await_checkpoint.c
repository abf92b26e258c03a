/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/api/await_checkpoint.h"

#include <poll.h>
#include <stdio.h>

#include "keeper/api/client.h"
#include "lib/log.h"

#define ASK_MS   200
#define AGAIN_MS 50

static bool
is_under_way(const char *database, struct moment deadline)
{
	struct request request = { .kind = REQUEST_CHECKPOINT };
	struct answer answer;
	struct why why;

	snprintf(request.database, sizeof(request.database), "%.63s", database);
	return client_ask(&request,
		   moment_earlier(deadline, moment_after(moment_now(), ASK_MS)),
		   &answer, NULL, 0, &why) == CLIENT_ANSWERED &&
	       answer.kind == ANSWER_WAITING;
}

void
await_checkpoint(const char *database, struct moment deadline)
{
	while (is_under_way(database, deadline)) {
		if (moment_left_ms(deadline, moment_now()) == 0) {
			log_warning("The stop will take long: the checkpoint "
				    "before it has not ended in time");
			return;
		}
		(void)poll(NULL, 0, AGAIN_MS);
	}
}
