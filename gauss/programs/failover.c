/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/failover.h"

#include <fcntl.h>
#include <signal.h>

#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/process.h"
#include "lib/file.h"
#include "lib/why.h"

/* How long the server may take to begin its promotion: normally milliseconds,
 * on a busy host a few hundred. */
#define BEGINS_MS 1000

/* Creates the file "failover" as gs_ctl does, owned by the database's owner. */
static bool
leave_file(const struct instance *instance)
{
	SCOPED_FD fd = -1;

	AS_OWNER_OR(instance, return false);
	fd = open(OWNER_PATH(instance, "failover"),
	    O_WRONLY | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600);
	return fd >= 0;
}

static bool
signal_server(const struct instance *instance, uint64_t term)
{
	struct why why;
	pid_t pid;

	return term != 0 && process_find(instance, &pid) == PROCESS_RUNNING &&
	       server_term_file_write(instance, term, &why) &&
	       leave_file(instance) && process_signal_server(instance, SIGUSR1);
}

bool
failover_begin(const struct instance *instance, uint64_t term,
    struct moment deadline, struct failover *ret_failover, struct why *why)
{
	*ret_failover = (struct failover){
		.instance = instance,
		.term = term,
		.begun = moment_now(),
		.deadline = deadline,
		.startup = startup_thread_find(instance),
		.child = { .exit_status = -1, .promoted = instance },
	};
	return signal_server(instance, term) ||
	       failover_insist(ret_failover, why);
}

void
failover_hasten(const struct failover *failover)
{
	if (moment_is_recent(failover->begun, BEGINS_MS, moment_now()))
		startup_thread_wake(failover->startup);
}

bool
failover_lift_cascade(const struct instance *instance)
{
	return leave_file(instance) && process_signal_server(instance, SIGUSR1);
}

bool
failover_is_under_way(struct failover *failover)
{
	if (failover->has_insisted)
		return gs_ctl_is_running(&failover->child);
	return moment_between_ms(failover->begun, moment_now()) < BEGINS_MS;
}

bool
failover_insist(struct failover *failover, struct why *why)
{
	struct why words = { "" };

	if (!failover->has_insisted) {
		failover->has_insisted = true;
		return gs_ctl_begin_failover(failover->instance, failover->term,
		    failover->deadline, &failover->child, why);
	}
	gs_ctl_last_message(&failover->child, &words);
	return why_fail(why, "gs_ctl did not promote: %.400s", words.text);
}

void
failover_end(struct failover *failover)
{
	gs_ctl_end(&failover->child);
}
