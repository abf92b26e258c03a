/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/peer_socket.h"

#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>

#include "lib/why.h"
#include "tests/unit/check.h"

/* Any free port. */
static struct peer_socket
open_for(const char *const texts[], unsigned ntexts)
{
	struct config_node self = { .naddresses = ntexts };
	struct peer_socket peer_socket;
	struct why why;

	for (unsigned i = 0; i < ntexts; i++)
		CHECK(link_address_parse(texts[i], &self.addresses[i]));
	CHECK(peer_socket_open(&peer_socket, &self, 0, &why));
	return peer_socket;
}

static void
only_the_node_s_own_addresses_are_listened_on(void)
{
	/* The last one is no address of this host, and may become one. */
	static const char *const texts[] = { "127.0.0.1", "::1", "192.0.2.7" };
	struct peer_socket peer_socket = open_for(texts, 3);

	CHECK_EQ(peer_socket.n, 3);
	for (unsigned i = 0; i < peer_socket.n; i++) {
		struct sockaddr_storage at = { 0 };
		socklen_t length = sizeof(at);
		struct address bound, wanted;

		if (peer_socket.links[i].family == AF_INET6 &&
		    peer_socket.links[i].fd < 0)
			continue; /* a host without IPv6 */
		CHECK_EQ(getsockname(peer_socket.links[i].fd,
			     (struct sockaddr *)&at, &length),
		    0);
		bound = link_address_of(&at);
		CHECK(link_address_parse(texts[i], &wanted));
		CHECK(IS_MEM(&bound, &wanted, sizeof(bound)));
	}
	peer_socket_close(&peer_socket);
	CHECK_EQ(peer_socket.n, 0);
}

static void
a_node_without_an_address_cannot_listen(void)
{
	const struct config_node self = { .naddresses = 0 };
	struct peer_socket peer_socket;
	struct why why;

	CHECK(!peer_socket_open(&peer_socket, &self, 0, &why));
}

static void
the_mtu_is_known_only_for_the_family_of_a_link(void)
{
	struct config_node self = { .naddresses = 1 };
	struct peer_socket peer_socket;
	struct address other;

	CHECK(link_address_parse("127.0.0.1", &self.addresses[0]));
	CHECK(link_address_parse("::1", &other));
	CHECK(peer_socket_open(&peer_socket, &self, 0, NULL));
	CHECK_GE(peer_socket_mtu(&peer_socket, 0, &self.addresses[0]), 1500);
	CHECK_EQ(peer_socket_mtu(&peer_socket, 0, &other), 0);
	peer_socket_close(&peer_socket);
}

CHECK_CASES(the_mtu_is_known_only_for_the_family_of_a_link,
    only_the_node_s_own_addresses_are_listened_on,
    a_node_without_an_address_cannot_listen)
