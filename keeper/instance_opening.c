/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/instance_opening.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "keeper/api/request.h"
#include "lib/inherited.h"
#include "lib/moment.h"
#include "lib/why.h"

#define OPEN_MS   1000
#define ANSWER_FD 3

struct opened {
	enum ocf_status status;
	struct instance instance;
	struct why flaw;
};

static struct opened opened;

/* Runs in the child, which may hang for long: it keeps no descriptor of the
 * keeper, such as that of the watchdog. */
static void __attribute__((noreturn)) open_and_reply(
    const struct request_registration *registration, uid_t uid, int fd)
{
	const char *bytes = (const char *)&opened;
	size_t left = sizeof(opened);
	ssize_t n = 1;

	inherited_signals_reset();
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)prctl(PR_SET_NAME, "gausshad-task");
	if (dup2(fd, ANSWER_FD) < 0)
		_exit(1);
	inherited_close_from(ANSWER_FD + 1);
	memset(&opened, 0, sizeof(opened));
	opened.status = instance_open_registered(registration->datadir,
	    registration->gausshome, registration->port, uid, &opened.instance,
	    &opened.flaw);
	while (left > 0 && n > 0) {
		n = write(ANSWER_FD, bytes, left);
		bytes += n > 0 ? n : 0;
		left -= n > 0 ? (size_t)n : 0;
	}
	_exit(0);
}

/* Returns false if the child has not sent everything at the deadline. */
static bool
receive_opened(int fd, struct moment until)
{
	struct pollfd poll_fd = { .fd = fd, .events = POLLIN };
	size_t length = 0;
	ssize_t n;

	while (length < sizeof(opened)) {
		int ms = (int)moment_left_ms(until, moment_now());

		n = poll(&poll_fd, 1, ms);
		if (n > 0)
			n = read(fd, (char *)&opened + length,
			    sizeof(opened) - length);
		else if (n < 0 && errno == EINTR)
			continue;
		if (n <= 0)
			return false;
		length += (size_t)n;
	}
	return true;
}

static bool
is_child_late(struct instance_opening *opening)
{
	if (opening->late != 0 && waitpid(opening->late, NULL, WNOHANG) != 0)
		opening->late = 0;
	return opening->late != 0;
}

static bool
open_in_child(struct instance_opening *opening,
    const struct request_registration *registration, uid_t uid)
{
	struct moment until = moment_after(moment_now(), OPEN_MS);
	int ends[2];
	bool is_answered;
	pid_t pid;

	if (pipe2(ends, O_CLOEXEC) != 0)
		return false;
	pid = fork();
	if (pid == 0)
		open_and_reply(registration, uid, ends[1]);
	close(ends[1]);
	is_answered = pid > 0 && receive_opened(ends[0], until);
	close(ends[0]);
	if (is_answered)
		(void)waitpid(pid, NULL, 0);
	else if (pid > 0)
		opening->late = pid;
	return is_answered;
}

enum ocf_status
instance_opening_run(struct instance_opening *opening,
    const struct request_registration *registration, uid_t uid,
    struct instance *ret_instance, struct why *ret_flaw)
{
	if (is_child_late(opening) ||
	    !open_in_child(opening, registration, uid)) {
		why_set(ret_flaw, "the disk of %.400s does not respond",
		    registration->datadir);
		return OCF_ERR_GENERIC;
	}
	*ret_flaw = opened.flaw;
	if (opened.status == OCF_SUCCESS)
		*ret_instance = opened.instance;
	return opened.status;
}

bool
instance_opening_may_repeat(struct instance_opening *opening)
{
	return opening->late != 0 && !is_child_late(opening);
}
