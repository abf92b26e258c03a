/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_watch.h"

#include <errno.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netlink.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "keeper/firewall/access_rules.h"

#define MESSAGES_AT_ONCE 256
#define HEAD             sizeof(struct nlattr)
/* The attribute with the table's name has the same number in the messages about
 * tables, chains and rules. */
#define TABLE_NAME NFTA_TABLE_NAME

_Static_assert((int)NFTA_CHAIN_TABLE == (int)TABLE_NAME &&
		   (int)NFTA_RULE_TABLE == (int)TABLE_NAME,
    "nf_tables.h");

static int netlink_fd = -1;
/* Of the messages read so far, because one call may not read all of them. */
static bool has_lost;

static enum access_change
change_of(unsigned type)
{
	if (NFNL_SUBSYS_ID(type) != NFNL_SUBSYS_NFTABLES)
		return ACCESS_CHANGE_NONE;
	switch (NFNL_MSG_TYPE(type)) {
	case NFT_MSG_NEWTABLE:
		return ACCESS_CHANGE_CREATED;
	case NFT_MSG_DELTABLE:
	case NFT_MSG_DELCHAIN:
	case NFT_MSG_DELRULE:
		return ACCESS_CHANGE_DELETED;
	default:
		return ACCESS_CHANGE_NONE;
	}
}

static bool
is_about_table(const struct nlmsghdr *header)
{
	const unsigned char *bytes = (const unsigned char *)header;
	size_t at = NLMSG_HDRLEN + NLMSG_ALIGN(sizeof(struct nfgenmsg));
	struct nlattr attribute;

	if (header->nlmsg_len < at || bytes[NLMSG_HDRLEN] != NFPROTO_INET)
		return false;
	while (at + HEAD <= header->nlmsg_len) {
		memcpy(&attribute, bytes + at, sizeof(attribute));
		if (attribute.nla_len < HEAD ||
		    attribute.nla_len > header->nlmsg_len - at)
			return false;
		if ((attribute.nla_type & NLA_TYPE_MASK) == TABLE_NAME)
			return attribute.nla_len ==
				   HEAD + sizeof(ACCESS_RULES_TABLE) &&
			       memcmp(bytes + at + HEAD, ACCESS_RULES_TABLE,
				   sizeof(ACCESS_RULES_TABLE)) == 0;
		at += (size_t)NLA_ALIGN(attribute.nla_len);
	}
	return false;
}

enum access_change
access_watch_parse(const void *bytes, size_t nbytes)
{
	const struct nlmsghdr *header = bytes;
	enum access_change last = ACCESS_CHANGE_NONE;

	while (nbytes >= sizeof(*header) &&
	       header->nlmsg_len >= sizeof(*header) &&
	       header->nlmsg_len <= nbytes) {
		size_t length = NLMSG_ALIGN(header->nlmsg_len);
		enum access_change change = change_of(header->nlmsg_type);

		if (change != ACCESS_CHANGE_NONE && is_about_table(header))
			last = change;
		if (length >= nbytes)
			break;
		nbytes -= length;
		header = (const struct nlmsghdr *)(const void *)((const char *)
								     header +
								 length);
	}
	return last;
}

void
access_watch_start(void)
{
	const struct sockaddr_nl any = { .nl_family = AF_NETLINK };
	const int group = NFNLGRP_NFTABLES;

	netlink_fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK,
	    NETLINK_NETFILTER);
	if (netlink_fd < 0)
		return;
	if (bind(netlink_fd, (const struct sockaddr *)&any, sizeof(any)) == 0 &&
	    setsockopt(netlink_fd, SOL_NETLINK, NETLINK_ADD_MEMBERSHIP, &group,
		sizeof(group)) == 0)
		return;
	close(netlink_fd);
	netlink_fd = -1;
}

/* Returns false if there is no further message. */
static bool
read_next(bool *ret_overflowed)
{
	static char bytes[65536]
	    __attribute__((aligned(__alignof__(struct nlmsghdr))));
	ssize_t n = recv(netlink_fd, bytes, sizeof(bytes), 0);

	if (n < 0) {
		*ret_overflowed |= errno == ENOBUFS;
		return errno == ENOBUFS || errno == EINTR;
	}
	switch (access_watch_parse(bytes, (size_t)n)) {
	case ACCESS_CHANGE_NONE:
		break;
	case ACCESS_CHANGE_CREATED:
		has_lost = false;
		break;
	case ACCESS_CHANGE_DELETED:
		has_lost = true;
		break;
	}
	return true;
}

bool
access_watch_has_lost(void)
{
	static bool has_overflowed; /* so messages are missing */
	bool result;

	for (unsigned i = 0; netlink_fd >= 0 && read_next(&has_overflowed); i++)
		if (i == MESSAGES_AT_ONCE)
			return false;
	result = has_lost || has_overflowed;
	has_lost = has_overflowed = false;
	return result;
}
