/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/access_persistence.h"

#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netlink.h>
#include <sched.h>
#include <stdint.h>
#include <string.h>
#include <unistd.h>

#include "keeper/features/access/access_facts.h"
#include "keeper/services/store/store.h"
#include "lib/run.h"
#include "lib/why.h"
#include "protocol/files.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static unsigned char bytes[1024] __attribute__((aligned(8)));
static size_t nbytes;

/* Appends a message as the kernel sends it. */
static void
add(unsigned type, unsigned char family, const char *table)
{
	struct nlmsghdr header = {
		.nlmsg_type = (uint16_t)(NFNL_SUBSYS_NFTABLES << 8 | type)
	};
	const struct nfgenmsg about = { .nfgen_family = family };
	struct nlattr name = { .nla_type = NFTA_TABLE_NAME };
	size_t length = strlen(table) + 1;

	name.nla_len = (uint16_t)(sizeof(name) + length);
	header.nlmsg_len =
	    (uint32_t)(sizeof(header) + sizeof(about) + name.nla_len);
	memcpy(bytes + nbytes, &header, sizeof(header));
	memcpy(bytes + nbytes + sizeof(header), &about, sizeof(about));
	memcpy(bytes + nbytes + sizeof(header) + sizeof(about), &name,
	    sizeof(name));
	memcpy(bytes + nbytes + sizeof(header) + sizeof(about) + sizeof(name),
	    table, length);
	nbytes += NLMSG_ALIGN(header.nlmsg_len);
}

static void
a_flushed_table_is_noticed(void)
{
	nbytes = 0;
	add(NFT_MSG_DELTABLE, NFPROTO_INET, "firewalld");
	CHECK_EQ(access_watch_parse(bytes, nbytes), ACCESS_CHANGE_NONE);
	add(NFT_MSG_DELTABLE, NFPROTO_INET, "gaussha_access");
	add(NFT_MSG_NEWTABLE, NFPROTO_INET, "firewalld");
	add(NFT_MSG_NEWGEN, NFPROTO_INET, "");
	CHECK_EQ(access_watch_parse(bytes, nbytes), ACCESS_CHANGE_DELETED);
}

static void
a_deleted_rule_is_noticed(void)
{
	nbytes = 0;
	add(NFT_MSG_DELRULE, NFPROTO_INET, "gaussha_access");
	CHECK_EQ(access_watch_parse(bytes, nbytes), ACCESS_CHANGE_DELETED);
}

static void
a_replaced_table_is_there(void)
{
	nbytes = 0;
	add(NFT_MSG_DELRULE, NFPROTO_INET, "gaussha_access");
	add(NFT_MSG_DELTABLE, NFPROTO_INET, "gaussha_access");
	add(NFT_MSG_NEWTABLE, NFPROTO_INET, "gaussha_access");
	add(NFT_MSG_NEWRULE, NFPROTO_INET, "gaussha_access");
	CHECK_EQ(access_watch_parse(bytes, nbytes), ACCESS_CHANGE_CREATED);
}

static void
other_tables_do_not_matter(void)
{
	nbytes = 0;
	add(NFT_MSG_DELTABLE, NFPROTO_IPV4, "gaussha_access");
	add(NFT_MSG_DELTABLE, NFPROTO_INET, "gaussha_access2");
	add(NFT_MSG_DELTABLE, NFPROTO_INET, "gaussha_ring");
	CHECK_EQ(access_watch_parse(bytes, nbytes), ACCESS_CHANGE_NONE);
}

static void
a_cut_message_is_ignored(void)
{
	nbytes = 0;
	add(NFT_MSG_DELTABLE, NFPROTO_INET, "gaussha_access");
	for (size_t cut = 0; cut < 35; cut++)
		CHECK_EQ(access_watch_parse(bytes, cut), ACCESS_CHANGE_NONE);
}

static struct why why;

static bool
has_table(void)
{
	static const char *const argv[] = { "nft", "list", "table", "inet",
		"gaussha_access", NULL };
	static struct run nft;

	nft = (struct run){ .argv = argv,
		.deadline = moment_after(moment_now(), 5000) };
	return run(&nft, &why) && HAS_STR(nft.output, "15400");
}

static void
the_stored_rules_are_set(void)
{
	static unsigned char stored[STORE_BYTES_MAX];
	static struct access_facts facts = { .n = 1,
		.databases = { { .name = "db",
		    .access = LOCAL_ACCESS_OWNER,
		    .owner = 1900,
		    .port = 15400,
		    .claim = ACCESS_CLAIM_OWN } } };
	struct scratch scratch;

	if (geteuid() != 0 || unshare(CLONE_NEWNET) != 0)
		check_skip("needs a network namespace");
	scratch = scratch_make();
	CHECK(access_boot_set(scratch.root, &why) && !has_table());
	CHECK(store_write(scratch.root, STATE_FILE_ACCESS, stored,
	    FILES_PUT(stored, sizeof(stored), NULL, STORED_ACCESS, &facts),
	    &why));
	CHECK(access_boot_set(scratch.root, &why) && has_table());
	scratch_drop(&scratch);
}

CHECK_CASES(a_flushed_table_is_noticed, a_deleted_rule_is_noticed,
    a_replaced_table_is_there, other_tables_do_not_matter,
    a_cut_message_is_ignored, the_stored_rules_are_set)
