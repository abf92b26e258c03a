/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/address_lock.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <sys/file.h>
#include <unistd.h>

#include "agents/vip/ip.h"
#include "lib/own_directory.h"

#define AGAIN_MS 2

static int
open_file(const struct ip *ip)
{
	char text[IP_TEXT_MAX],
	    path[sizeof(OWN_DIRECTORY_RUN) + 8 + IP_TEXT_MAX];

	(void)own_directory_make(OWN_DIRECTORY_RUN);
	snprintf(
	    path, sizeof(path), OWN_DIRECTORY_RUN "/vip-%s", ip_text(ip, text));
	return open(
	    path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600);
}

/* flock() has no timeout, so poll. */
static enum address_lock
lock(int fd, struct moment until)
{
	while (flock(fd, LOCK_EX | LOCK_NB) != 0) {
		if (errno != EWOULDBLOCK && errno != EINTR)
			return ADDRESS_LOCK_IMPOSSIBLE;
		if (moment_left_ms(until, moment_now()) == 0)
			return ADDRESS_LOCK_BUSY;
		(void)poll(NULL, 0, AGAIN_MS);
	}
	return ADDRESS_LOCK_OURS;
}

enum address_lock
address_lock_begin(const struct ip *ip, struct moment until, int *ret_fd)
{
	*ret_fd = open_file(ip);
	return *ret_fd < 0 ? ADDRESS_LOCK_IMPOSSIBLE : lock(*ret_fd, until);
}

void
address_lock_end(int fd)
{
	if (fd >= 0)
		close(fd);
}
