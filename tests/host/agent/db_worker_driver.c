/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * db_worker_driver - a keeper's SQL worker, driven by a test in another
 * language. usage: db_worker_driver DATADIR GAUSSHOME NODE Reads "VERB
 * MILLISECONDS [ARGUMENT...]" lines; the answer to each is a number of
 * key=value lines, ended by an empty one.  "pid" tells the child's.
 */
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "keeper/services/sql/db_worker.h"
#include "tests/unit/db_worker_here.h"

static const struct {
	const char *verb;
	enum db_worker_operation operation;
} verbs[] = {
	{ "observe", DB_WORKER_OBSERVE },
	{ "refuse", DB_WORKER_REFUSE },
	{ "prove-refusal", DB_WORKER_REFUSE },
	{ "follow", DB_WORKER_FOLLOW },
	{ "release", DB_WORKER_RELEASE },
	{ "name", DB_WORKER_NAME },
	{ "prove", DB_WORKER_NAME },
	{ "from-nothing", DB_WORKER_NAME },
	{ "repair", DB_WORKER_REPAIR },
	{ "renew", DB_WORKER_RENEW },
	{ "raise-term", DB_WORKER_RAISE_TERM },
};

static const char *const outcomes[] = { "done", "failed", "unanswered" };

static void
tell_senders(const struct db_worker_observation *seen)
{
	char buf[LSN_TEXT_MAX];

	for (unsigned i = 0; i < seen->nsenders; i++)
		printf("sender_%s=%s\n", seen->senders[i].name,
		    lsn_text(seen->senders[i].flushed, buf));
}

static void
tell_seen(const struct db_worker_observation *seen)
{
	char buf[LSN_TEXT_MAX], bypasses[256];

	printf("run=%" PRId64 "\nfailure=%d\nrole=%s\nterm=%" PRIu64 "\n",
	    seen->run, (int)seen->failure, db_role_text(seen->state.role),
	    seen->state.term);
	printf("lsn=%s\nreceiving=%d\nfollowing=%d\nrefusing=%d\nnames=%s\n",
	    lsn_text(seen->state.lsn, buf), seen->state.receiving,
	    (int)seen->following, seen->is_refusing, seen->sync_settings.names);
	printf("bypasses=%s\nold=%d\nincarnation=%016" PRIx64 "\nha=%s:%u\n",
	    sync_settings_text(
		seen->sync_settings.bypasses, bypasses, sizeof(bypasses)),
	    seen->is_statement_old, seen->incarnation, seen->ha_host,
	    seen->ha_port);
	tell_senders(seen);
}

static void
tell(const struct db_worker_answer *answer)
{
	char buf[LSN_TEXT_MAX];

	printf("outcome=%s\nwhy=%s\n", outcomes[answer->outcome],
	    answer->why.text);
	if (answer->operation == DB_WORKER_OBSERVE ||
	    answer->operation == DB_WORKER_REFUSE)
		tell_seen(&answer->seen);
	if (answer->operation == DB_WORKER_OBSERVE)
		printf("session=%" PRId64 "\n", answer->since);
	if (answer->operation == DB_WORKER_REFUSE)
		printf("resumed=%d\n", answer->has_resumed);
	if (answer->operation == DB_WORKER_NAME)
		printf("since=%" PRId64 "\nmark=%s\nwaited=%d\n", answer->since,
		    lsn_text(answer->mark, buf), answer->probe_waited);
	if (answer->operation == DB_WORKER_RENEW)
		printf("incarnation=%016" PRIx64 "\n", answer->incarnation);
	printf("\n");
	fflush(stdout);
}

/* The rest of the line, whatever it is for. */
static void
take_argument(struct db_worker_request *request, const char *rest)
{
	snprintf(request->names, sizeof(request->names), "%s", rest);
	request->since = strtoll(rest, NULL, 10);
	request->term = strtoull(rest, NULL, 10);
	(void)sscanf(rest, "%63s %u", request->host, &request->port);
}

/* False: not sent. */
static bool
send_line(struct db_worker *worker, const char *verb, long ms, const char *rest)
{
	struct db_worker_request request = { 0 };
	struct moment now = moment_now();
	size_t i = 0;

	while (i < sizeof(verbs) / sizeof(verbs[0]) &&
	       strcmp(verbs[i].verb, verb) != 0)
		i++;
	if (i == sizeof(verbs) / sizeof(verbs[0]))
		exit(2);
	request.operation = verbs[i].operation;
	request.deadline = moment_after(now, ms);
	request.prove = strncmp(verb, "prove", 5) == 0;
	request.from_nothing = strcmp(verb, "from-nothing") == 0;
	take_argument(&request, rest);
	return db_worker_send(worker, &request, now) != 0;
}

static void
obey(struct db_worker *worker, const char *line)
{
	char verb[32] = "";
	long ms = 0;
	int used = 0;

	if (sscanf(line, "%31s %ld %n", verb, &ms, &used) < 1)
		exit(2);
	if (strcmp(verb, "pid") == 0)
		printf("pid=%d\n\n", (int)worker->child.pid);
	else if (!send_line(worker, verb, ms, line + used))
		printf("outcome=unsent\n\n");
	fflush(stdout);
}

int
main(int argc, char **argv)
{
	static struct db_worker worker;
	struct instance instance;
	struct why why = { "" };
	char line[2048];

	if (argc != 4)
		return 2;
	if (instance_open(argv[1], argv[2], 0, 0, &instance, &why) !=
		OCF_SUCCESS ||
	    !db_worker_start(&worker, &instance, argv[3], moment_now(), &why)) {
		fprintf(stderr, "%s\n", why.text);
		return 1;
	}
	setvbuf(stdin, NULL, _IONBF, 0);
	for (;;) {
		struct pollfd fds[] = { { .fd = STDIN_FILENO,
					    .events = POLLIN },
			{ .fd = db_worker_fd(&worker), .events = POLLIN } };
		struct moment now = moment_now();
		const struct db_worker_answer *answer;

		(void)poll(fds, 2,
		    (int)moment_left_ms(db_worker_due(&worker, now), now));
		while (
		    (answer = db_worker_receive(&worker, moment_now())) != NULL)
			tell(answer);
		if (fds[0].revents == 0)
			continue;
		if (fgets(line, sizeof(line), stdin) == NULL)
			break;
		line[strcspn(line, "\n")] = '\0';
		obey(&worker, line);
	}
	db_worker_stop(&worker);
	return 0;
}
