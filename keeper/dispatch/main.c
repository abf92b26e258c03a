/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gausshad - the keeper, a daemon that runs on each node. It knows the state of
 * the databases on all nodes, and decides which one may be promoted. Read
 * doc/developers/architecture.md first.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "keeper/dispatch/observer_events.h"
#include "keeper/dispatch/request_handler.h"
#include "keeper/dispatch/server.h"
#include "keeper/features/access/access_persistence.h"
#include "keeper/features/status/status_server.h"
#include "keeper/keeper.h"
#include "lib/account.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "lib/notify.h"
#include "lib/own_files.h"
#include "lib/process.h"
#include "lib/why.h"

#define USAGE "usage: gausshad [--help | --version | --local-access]\n"

static struct keeper keeper;

static void
answer_request(uid_t uid, const struct request *request,
    struct answer *ret_answer, char text[ANSWER_TEXT_MAX])
{
	request_handler_answer(&keeper, uid, request, ret_answer, text);
}

static void
on_signal(void *context)
{
	(void)context;
	log_info("the keeper ends, as it was told to");
	loop_end();
}

/*
 * No descriptor reports a crash before the process has exited, and clients wait
 * until the keeper notices it. So a primary is checked between the ticks too.
 */
#define CRASH_POLL_MS      25
#define NO_PRIMARY_POLL_MS 1000

static void
poll_primaries(void *timer)
{
	int64_t ms = NO_PRIMARY_POLL_MS;

	DATABASES_EACH (database, &keeper)
		if (observer_check_primary(database))
			ms = CRASH_POLL_MS;
	loop_set(timer, ms, poll_primaries, timer);
}

static int
fail_start(const struct why *why)
{
	log_error("the keeper cannot start: %s", why->text);
	fprintf(stderr, "gausshad: %s\n", why->text);
	notify_failed();
	return EXIT_FAILURE;
}

static int
run_keeper(void)
{
	static struct loop_timer crash_poll;
	struct why why = { "no event loop" };

	if (!loop_open() || !loop_on_signals(on_signal, NULL))
		return fail_start(&why);
	keeper.io = &keeper_io_of_host;
	keeper.state_directory = OWN_DIRECTORY_STATE;
	keeper.run_directory = OWN_DIRECTORY_RUN;
	if (!daemon_start(&keeper, &why))
		return fail_start(&why);
	if (!server_start(answer_request, &why)) {
		(void)daemon_stop(&keeper);
		return fail_start(&why);
	}
	status_server_start(&keeper, ACCOUNT_STATUS_GROUP, "gaussha-balancer");
	/* A keeper that waits for swapped memory could not renew its lease in
	 * time. */
	if (!process_lock_memory())
		log_warning("the keeper's memory cannot be locked");
	log_info("the keeper (version %s) runs", GAUSSHA_VERSION);
	/* Agents can send requests now, so systemd may start the services that
	 * are ordered after this one. */
	notify_ready();
	poll_primaries(&crash_poll);
	loop_run();
	notify_stopping();
	status_server_stop();
	server_stop();
	return daemon_stop(&keeper) ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* Runs at boot, before the keeper. */
static int
set_local_access(void)
{
	struct why why;

	if (access_boot_set(OWN_DIRECTORY_STATE, &why))
		return EXIT_SUCCESS;
	log_error("the rules of local_access cannot be set: %s", why.text);
	fprintf(stderr, "gausshad: %s\n", why.text);
	return EXIT_FAILURE;
}

int
main(int argc, char **argv)
{
	bool sets_access = argc == 2 && strcmp(argv[1], "--local-access") == 0;
	int status;

	if (argc > 1 && strcmp(argv[1], "--version") == 0) {
		printf("gausshad %s\n", GAUSSHA_VERSION);
		return EXIT_SUCCESS;
	}
	if (argc > 1 && strcmp(argv[1], "--help") == 0) {
		printf(USAGE);
		return EXIT_SUCCESS;
	}
	if (argc > 1 && !sets_access) {
		fprintf(stderr, USAGE);
		return EXIT_FAILURE;
	}
	log_open("gausshad");
	status = sets_access ? set_local_access() : run_keeper();
	log_close();
	return status;
}
