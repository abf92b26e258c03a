/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/node_list.h"

#include <glib.h>
#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cli/items.h"
#include "gauss/settings/readdress.h"
#include "lib/file.h"
#include "lib/text.h"

#define ANY_PORT "9"

bool
node_list_parse(const char *operand, struct cluster_node *ret_node)
{
	size_t n = strcspn(operand, "=");
	const char *list = operand + n + (operand[n] == '=');
	char address[NODE_CONF_NAME_MAX];

	memset(ret_node, 0, sizeof(*ret_node));
	TEXT_FORMAT(ret_node->name, "%.*s", (int)n, operand);
	while (ret_node->naddresses < CLUSTER_LINKS_MAX &&
	       items_next(&list, address)) {
		if (!items_is_ip(address))
			return false;
		snprintf(ret_node->addresses[ret_node->naddresses++],
		    sizeof(ret_node->addresses[0]), "%.63s", address);
	}
	return n < sizeof(ret_node->name) &&
	       readdress_is_host(ret_node->name) && items_are_over(list);
}

void
node_list_resolve(struct cluster_node *node, struct why *ret_problem)
{
	int error;
	g_auto(GStrv) found = host_resolve(node->name, &error);
	char **ipv4 = found;

	if (error != 0)
		why_set(ret_problem,
		    "%s: %s: write it into /etc/hosts of every node, or type %s=ADDRESS",
		    node->name, gai_strerror(error), node->name);
	if (found[0] == NULL)
		return;
	while (*ipv4 != NULL && strchr(*ipv4, ':') != NULL)
		ipv4++;
	TEXT_COPY(node->addresses[0], *ipv4 != NULL ? *ipv4 : found[0]);
	node->naddresses = 1;
}

/* Gives this node the local address from which the other node can be reached.
 * Resolving its name does not suffice, because on Debian that yields
 * 127.0.1.1. */
static void
find_own_address(struct cluster_node *node, const struct cluster_node *other)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_DGRAM,
		.ai_flags = AI_NUMERICHOST };
	struct sockaddr_storage own;
	socklen_t size = sizeof(own);
	struct addrinfo *to = NULL;
	SCOPED_FD fd = -1;

	if (getaddrinfo(other->addresses[0], ANY_PORT, &hints, &to) != 0)
		return;
	fd = socket(to->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	/* connect() on a UDP socket sends no packet. */
	if (fd >= 0 && connect(fd, to->ai_addr, to->ai_addrlen) == 0 &&
	    getsockname(fd, (struct sockaddr *)&own, &size) == 0 &&
	    getnameinfo((struct sockaddr *)&own, size, node->addresses[0],
		sizeof(node->addresses[0]), NULL, 0, NI_NUMERICHOST) == 0)
		node->naddresses = 1;
	freeaddrinfo(to);
}

static void
put_own_first(struct create_facts *facts)
{
	for (unsigned i = 0; i < facts->nnodes; i++) {
		struct cluster_node first = facts->nodes[0];
		struct why problem = facts->problems[0];

		if (strcasecmp(facts->nodes[i].name, facts->hostname) != 0)
			continue;
		facts->is_among_them = true;
		facts->nodes[0] = facts->nodes[i];
		facts->nodes[i] = first;
		facts->problems[0] = facts->problems[i];
		facts->problems[i] = problem;
		return;
	}
}

/* Reads the nodes of the cluster in corosync.conf, each with one address. */
static void
read_cluster_nodes(struct create_facts *facts)
{
	static struct plan_host local;

	plan_host_read_cluster(&local);
	for (unsigned i = 0; i < local.naddresses; i++) {
		const struct plan_host_address *found = &local.addresses[i];
		struct cluster_node *node = &facts->nodes[facts->nnodes];

		if (!items_is_ip(found->address) ||
		    facts->nnodes == OPERANDS_MAX ||
		    (facts->nnodes > 0 &&
			strcmp(node[-1].name, found->node) == 0))
			continue;
		strcpy(node->name, found->node);
		strcpy(node->addresses[0], found->address);
		node->naddresses = 1;
		facts->nnodes++;
	}
}

void
node_list_read(const struct arguments *arguments, struct create_facts *facts)
{
	if (gethostname(facts->hostname, sizeof(facts->hostname) - 1) != 0)
		facts->hostname[0] = '\0';
	facts->hostname[strcspn(facts->hostname, ".")] = '\0';
	if (arguments->noperands == 0)
		read_cluster_nodes(facts);
	for (unsigned i = 0; i < arguments->noperands; i++) {
		struct cluster_node *node = &facts->nodes[facts->nnodes++];

		if (!node_list_parse(arguments->operands[i], node))
			why_set(&facts->problems[i],
			    "\"%.100s\" is no node: type NAME, or "
			    "NAME=ADDRESS,ADDRESS",
			    arguments->operands[i]);
		else if (node->naddresses == 0)
			node_list_resolve(node, &facts->problems[i]);
	}
	put_own_first(facts);
	if (facts->is_among_them && facts->nnodes > 1 &&
	    facts->nodes[0].naddresses == 0 && facts->nodes[1].naddresses > 0)
		find_own_address(&facts->nodes[0], &facts->nodes[1]);
}
