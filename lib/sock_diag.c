/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/sock_diag.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdint.h>
#include <string.h>
#include <sys/socket.h>

#include "lib/nlmsg.h"
#include "lib/why.h"

/* All states of connections with a peer that can still be reset. */
#define STATES                                                                 \
	(~0U & ~(1U << TCP_LISTEN | 1U << TCP_CLOSE | 1U << TCP_TIME_WAIT))
/*
 * The TCP states in which the peer has completed the handshake, and has not
 * acknowledged a FIN.
 */
#define CONNECTED                                                              \
	(1U << TCP_ESTABLISHED | 1U << TCP_CLOSE_WAIT | 1U << TCP_FIN_WAIT1 |  \
	    1U << TCP_CLOSING | 1U << TCP_LAST_ACK)

/* Returns true for an IPv4 address in IPv6 form, "::ffff:192.0.2.1". An IPv4
 * client has such an address if the server listens on "::". */
static bool
is_mapped(const uint8_t bytes[16])
{
	static const uint8_t mapped[12] = { [10] = 0xff, [11] = 0xff };

	return memcmp(bytes, mapped, sizeof(mapped)) == 0;
}

static bool
parse_end(int family, const void *raw, struct ip *ret_ip)
{
	uint8_t bytes[16];

	memcpy(bytes, raw, sizeof(bytes));
	if (family == AF_INET6 && is_mapped(bytes))
		return ip_from_bytes(AF_INET, bytes + 12, 4, ret_ip);
	return ip_from_bytes(family, bytes, family == AF_INET ? 4 : 16, ret_ip);
}

bool
sock_diag_parse(
    const void *body, size_t size, struct tcp_connection *ret_connection)
{
	struct tcp_connection connection;
	struct inet_diag_msg msg;

	if (size < sizeof(msg))
		return false;
	memcpy(&msg, body, sizeof(msg));
	if (!parse_end(msg.idiag_family, msg.id.idiag_src, &connection.own) ||
	    !parse_end(msg.idiag_family, msg.id.idiag_dst, &connection.client))
		return false;
	connection.own_port = ntohs(msg.id.idiag_sport);
	connection.client_port = ntohs(msg.id.idiag_dport);
	*ret_connection = connection;
	return true;
}

struct sweep {
	/*
	 * If not NULL, the sockets with these inodes are reset, and ip is
	 * ignored.
	 */
	const uint32_t *inodes;
	size_t ninodes;
	bool is_for_unanswered;
	const struct ip *ip;
	/* Unless client_port is 0, ip is the client's address, and the socket
	 * must belong to owner. */
	uint16_t client_port;
	uid_t owner;
	struct moment deadline;
	unsigned nreset;
	int error; /* the first error */
};

static bool
is_swept(const struct sweep *sweep, const struct tcp_connection *connection,
    const struct inet_diag_msg *found)
{
	if (sweep->is_for_unanswered && found->idiag_retrans == 0)
		return false;
	if (sweep->inodes != NULL) {
		for (size_t i = 0; i < sweep->ninodes; i++)
			if (sweep->inodes[i] == found->idiag_inode)
				return true;
		return false;
	}
	if (sweep->client_port == 0)
		return ip_equal(&connection->own, sweep->ip);
	return ip_equal(&connection->client, sweep->ip) &&
	       connection->client_port == sweep->client_port &&
	       found->idiag_uid == sweep->owner;
}

static void
destroy_socket(const void *body, size_t size, void *context)
{
	struct sweep *sweep = context;
	struct nlmsg_request request;
	struct inet_diag_req_v2 head = { .sdiag_protocol = IPPROTO_TCP,
		.idiag_states = STATES };
	struct tcp_connection connection;
	struct inet_diag_msg found;
	int result;

	if (!sock_diag_parse(body, size, &connection))
		return;
	memcpy(&found, body, sizeof(found));
	if (!is_swept(sweep, &connection, &found))
		return;
	head.sdiag_family = found.idiag_family;
	/*
	 * The socket's id includes the kernel's unique cookie, so a later
	 * socket with the same addresses is not destroyed.
	 */
	head.id = found.id;
	nlmsg_begin(&request, SOCK_DESTROY, NLM_F_ACK, &head, sizeof(head));
	result = nlmsg_exchange(
	    NETLINK_SOCK_DIAG, &request, sweep->deadline, NULL, NULL);
	if (result == 0)
		sweep->nreset++;
	else if (result != -ENOENT && sweep->error == 0)
		sweep->error = result; /* ENOENT: it was closed meanwhile */
}

/*
 * Lists the TCP sockets of both address families with one TCPDIAG_GETSOCK.
 * SOCK_DIAG_BY_FAMILY would walk the kernel's table twice, because an IPv4
 * connection may use a socket of either family; see is_mapped().
 */
static int
list_all(
    uint32_t states, struct moment deadline, nlmsg_reader *each, void *context)
{
	struct inet_diag_req head = { .idiag_states = states };
	struct nlmsg_request request;
	int result;

	nlmsg_begin(&request, TCPDIAG_GETSOCK, NLM_F_DUMP, &head, sizeof(head));
	result = nlmsg_exchange(
	    NETLINK_SOCK_DIAG, &request, deadline, each, context);
	/*
	 * -EAGAIN means that the list changed while it was read, which is
	 * expected while connections are being reset.
	 */
	return result == -EAGAIN ? 0 : result;
}

static void
explain_error(int error, struct why *why)
{
	if (error == -EOPNOTSUPP)
		why_set(why,
		    "this kernel cannot reset connections (CONFIG_INET_DIAG_DESTROY is not set), so clients are notified after the address was removed");
	else if (error == -ENOENT || error == -EINVAL)
		why_set(why,
		    "this kernel cannot list connections (no inet_diag and tcp_diag modules)");
	else
		why_set(why, "not all connections could be reset: %s",
		    strerror(-error));
}

/* Returns 0 or -errno. */
static int
run_sweep(struct sweep *sweep, uint32_t states, struct moment deadline)
{
	int result;

	sweep->deadline = deadline;
	result = list_all(states, deadline, destroy_socket, sweep);
	return result != 0 ? result : sweep->error;
}

bool
sock_diag_reset(const struct ip *ip, struct moment deadline,
    unsigned *ret_nreset, struct why *why)
{
	struct sweep sweep = { .ip = ip };
	int result = run_sweep(&sweep, STATES, deadline);

	if (result != 0)
		explain_error(result, why);
	*ret_nreset = sweep.nreset;
	return result == 0;
}

bool
sock_diag_reset_client(
    const struct ip *client, uint16_t port, uid_t owner, struct moment deadline)
{
	struct sweep sweep = {
		.ip = client, .client_port = port, .owner = owner
	};

	return port != 0 && run_sweep(&sweep, STATES, deadline) == 0;
}

bool
sock_diag_reset_inodes(
    const uint32_t *inodes, size_t ninodes, struct moment deadline)
{
	struct sweep sweep = { .inodes = inodes, .ninodes = ninodes };

	return run_sweep(&sweep, STATES | 1U << TCP_LISTEN, deadline) == 0;
}

bool
sock_diag_reset_unanswered(
    const uint32_t *inodes, size_t ninodes, struct moment deadline)
{
	struct sweep sweep = {
		.inodes = inodes, .ninodes = ninodes, .is_for_unanswered = true
	};

	return run_sweep(&sweep, 1U << TCP_SYN_SENT, deadline) == 0;
}

struct visit {
	const struct ip *ip; /* NULL: all addresses */
	void (*each)(const struct tcp_connection *connection, void *context);
	void *context;
};

static void
visit(const void *body, size_t size, void *context)
{
	const struct visit *visit = context;
	struct tcp_connection connection;

	if (sock_diag_parse(body, size, &connection) &&
	    (visit->ip == NULL || ip_equal(&connection.own, visit->ip)))
		visit->each(&connection, visit->context);
}

int
sock_diag_list(const struct ip *ip, struct moment deadline,
    void (*each)(const struct tcp_connection *connection, void *context),
    void *context)
{
	return list_all(
	    STATES, deadline, visit, &(struct visit){ ip, each, context });
}

int
sock_diag_list_connected(struct moment deadline,
    void (*each)(const struct tcp_connection *connection, void *context),
    void *context)
{
	return list_all(
	    CONNECTED, deadline, visit, &(struct visit){ NULL, each, context });
}
