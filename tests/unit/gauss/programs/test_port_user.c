/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_sockets.h"

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tests/unit/check.h"

static unsigned
listen_at(int fd, int family)
{
	struct sockaddr_storage address = { .ss_family = (sa_family_t)family };
	socklen_t n = sizeof(address);

	CHECK(IS_EQ(bind(fd, (struct sockaddr *)&address, n), 0) &&
	      IS_EQ(listen(fd, 1), 0) &&
	      IS_EQ(getsockname(fd, (struct sockaddr *)&address, &n), 0));
	/* The port is at the same place in both families. */
	return ntohs(((struct sockaddr_in *)&address)->sin_port);
}

static void
the_users_of_listeners_are_told_apart(void)
{
	static const int families[] = { AF_INET, AF_INET6 };

	for (unsigned i = 0; i < 2; i++) {
		int fd = socket(families[i], SOCK_STREAM, 0);
		unsigned port;

		if (fd < 0)
			continue; /* a host without IPv6 */
		port = listen_at(fd, families[i]);
		CHECK(!sockets_have_other_listener(port, 1, geteuid()));
		CHECK(sockets_have_other_listener(port - 1, 2, geteuid() + 1));
		close(fd);
		CHECK(!sockets_have_other_listener(port, 1, geteuid() + 1));
	}
}

CHECK_CASES(the_users_of_listeners_are_told_apart)
