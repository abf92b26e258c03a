/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/access_persistence.h"

#include <dlfcn.h>
#include <errno.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netlink.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "keeper/features/access/access_facts.h"
#include "keeper/features/access/access_rules.h"
#include "lib/await.h"
#include "lib/background_task.h"
#include "lib/moment.h"
#include "lib/nlmsg.h"
#include "lib/why.h"
#include "links/ring_filter.h"

/*
 * How long to retry. A host that boots is busy, and each attempt times out
 * after a second.
 */
#define TRY_MS 20000

bool
access_boot_set(const char *directory, struct why *why)
{
	static struct access_facts facts;
	static char text[ACCESS_RULES_TEXT_MAX];
	struct moment until = moment_after(moment_now(), TRY_MS);

	access_facts_load(directory, &facts);
	if (facts.n == 0)
		return true;
	if (!access_rules_write(&facts, false, text))
		return why_fail(why, "too many rules");
	while (!ring_filter_set(text, why))
		if (moment_left_ms(until, moment_now()) == 0)
			return false;
	return true;
}

/*
 * A child process holds a copy of the rules.
 */

#define LIBRARY "libnftables.so.1"
#define SET_MS  3000
#define POLL_MS 5

enum state { STATE_NEW, STATE_ASKED, STATE_HOLDS, STATE_ENDS };

/* Shared by the keeper, the child and the task that writes the rules. */
struct page {
	sem_t asked;
	atomic_int state;
	/* "text" has no rules, and only deletes the nftables table. */
	bool is_last;
	char text[ACCESS_RULES_TEXT_MAX];
};

struct nftables {
	void *context;
	int (*run)(void *context, const char *text);
};

static struct {
	struct background_task child;
	struct page *page;
	pid_t keeper;
	bool has_lost;
} holder;

/* Loads libnftables, which is missing if nft is not installed. The library's
 * error messages are suppressed, because they are normal on an old system. */
static bool
open_library(struct nftables *ret_nftables)
{
	void *library = dlopen(LIBRARY, RTLD_NOW | RTLD_LOCAL);
	void *(*make)(uint32_t flags);
	int (*buffer_error)(void *context);

	if (library == NULL)
		return false;
	make = dlsym(library, "nft_ctx_new");
	buffer_error = dlsym(library, "nft_ctx_buffer_error");
	ret_nftables->run = dlsym(library, "nft_run_cmd_from_buffer");
	if (make == NULL || buffer_error == NULL || ret_nftables->run == NULL)
		return false;
	ret_nftables->context = make(0);
	return ret_nftables->context != NULL &&
	       buffer_error(ret_nftables->context) == 0;
}

static bool
hold_table(const void *subject)
{
	struct nftables nftables = { 0 };

	(void)subject;
	(void)prctl(PR_SET_NAME, "gausshad-rules");
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 &&
	    getppid() == holder.keeper && open_library(&nftables))
		for (;;) {
			if (sem_wait(&holder.page->asked) != 0)
				continue;
			if (nftables.run(nftables.context, holder.page->text) !=
				0 ||
			    holder.page->is_last)
				break;
			atomic_store(&holder.page->state, STATE_HOLDS);
		}
	atomic_store(&holder.page->state, STATE_ENDS);
	return true;
}

static void
holder_ended(void *context)
{
	(void)context;
	holder.has_lost |=
	    atomic_exchange(&holder.page->state, STATE_ENDS) == STATE_HOLDS;
}

void
access_hold_start(void)
{
	if (background_task_is_under_way(&holder.child))
		return;
	holder.page = background_task_share(holder.page, sizeof(*holder.page));
	if (holder.page == NULL || sem_init(&holder.page->asked, 1, 0) != 0)
		return;
	atomic_store(&holder.page->state, STATE_NEW);
	holder.keeper = getpid();
	background_task_begin(
	    &holder.child, hold_table, NULL, holder_ended, NULL);
}

void
access_hold_set(const struct access_facts *facts)
{
	struct moment until = moment_after(moment_now(), SET_MS);

	if (!background_task_is_under_way(&holder.child))
		return;
	if (atomic_exchange(&holder.page->state, STATE_ASKED) == STATE_ENDS ||
	    !access_rules_write(facts, true, holder.page->text))
		return;
	holder.page->is_last = facts->n == 0;
	(void)sem_post(&holder.page->asked);
	while (atomic_load(&holder.page->state) == STATE_ASKED)
		if (!await_again(until, POLL_MS))
			break;
}

bool
access_hold_is_in_force(void)
{
	return background_task_is_under_way(&holder.child) &&
	       atomic_load(&holder.page->state) == STATE_HOLDS;
}

void
access_hold_on_set(void)
{
	if (background_task_is_under_way(&holder.child) &&
	    !access_hold_is_in_force())
		(void)kill(holder.child.pid, SIGKILL);
}

bool
access_hold_has_lost(void)
{
	bool result = holder.has_lost;

	holder.has_lost = false;
	return result;
}

/*
 * The kernel reports deleted rules by netlink.
 */

#define MESSAGES_AT_ONCE 256
#define HEAD             sizeof(struct nlattr)
/* The attribute with the table's name has the same number in the messages about
 * tables, chains and rules. */
#define TABLE_NAME NFTA_TABLE_NAME

_Static_assert((int)NFTA_CHAIN_TABLE == (int)TABLE_NAME &&
		   (int)NFTA_RULE_TABLE == (int)TABLE_NAME,
    "nf_tables.h");

static int netlink_fd = -1;
/*
 * True if the netlink messages read so far show that rules were deleted. It is
 * static because one call of access_watch_has_lost() may not read all pending
 * messages.
 */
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
		bytes = (const char *)bytes + length;
		header = bytes;
	}
	return last;
}

void
access_watch_start(void)
{
	netlink_fd =
	    nlmsg_open(NETLINK_NETFILTER, 1u << (NFNLGRP_NFTABLES - 1));
}

bool
access_watch_has_lost(void)
{
	static char bytes[65536]
	    __attribute__((aligned(__alignof__(struct nlmsghdr))));
	static bool has_overflowed; /* messages were lost */
	bool result;

	for (unsigned i = 0; netlink_fd >= 0; i++) {
		ssize_t n = recv(netlink_fd, bytes, sizeof(bytes), 0);
		enum access_change change;

		if (n < 0 && errno != ENOBUFS && errno != EINTR)
			break;
		has_overflowed |= n < 0 && errno == ENOBUFS;
		change = access_watch_parse(bytes, n < 0 ? 0 : (size_t)n);
		if (change != ACCESS_CHANGE_NONE)
			has_lost = change == ACCESS_CHANGE_DELETED;
		if (i == MESSAGES_AT_ONCE)
			return false;
	}
	result = has_lost || has_overflowed;
	has_lost = has_overflowed = false;
	return result;
}
