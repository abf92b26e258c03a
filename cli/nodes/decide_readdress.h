/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_readdress.h - replaces IP addresses in the text of a configuration
 * file. All pairs apply at once, so two nodes can swap their addresses. Pure.
 */
#ifndef CLI_NODES_DECIDE_READDRESS_H
#define CLI_NODES_DECIDE_READDRESS_H

#include <glib.h>

#include "cli/arguments.h"
#include "lib/ip.h"

struct address_pairs {
	unsigned n;
	/* Sorted by the first address of each operand. */
	struct address_pair {
		struct ip from, to;
	} pair[OPERANDS_OTHER_MAX];
};

/* Parses the operands OLD=NEW. */
bool decide_readdress_pairs(const char *const operands[], unsigned n,
    struct address_pairs *ret_pairs, struct why *why);

enum address_format {
	ADDRESSES_COROSYNC,
	ADDRESSES_SETTINGS, /* postgresql.conf */
	ADDRESSES_RULES,    /* pg_hba.conf */
	ADDRESSES_PCS,      /* known-hosts */
	ADDRESSES_LIST,     /* every address in the text is a node's */
};

/* What the texts contain. Each number has a bit for each pair. */
struct address_survey {
	uint64_t replaced;  /* the old address was replaced */
	uint64_t mentioned; /* the old address occurs, replaced or not */
	uint64_t taken;     /* the cluster already uses the new address */
	GString *left;      /* lines that the user must check */
};

/* Returns the new text, which the caller frees, and adds to *survey. */
char *decide_readdress_text(const struct address_pairs *pairs,
    enum address_format format, const char *path, const char *text,
    struct address_survey *survey);

/* Only adds the old addresses in the text to survey->left. */
void decide_readdress_mentions(const struct address_pairs *pairs,
    const char *place, const char *text, struct address_survey *survey);

/* Adds to *survey that the cluster uses this address. */
void decide_readdress_take(const struct address_pairs *pairs,
    const struct ip *ip, struct address_survey *survey);

/* Returns false if an old address is unknown, or a new one is in use. */
bool decide_readdress_is_valid(const struct address_pairs *pairs,
    const struct address_survey *survey, struct why *why);

/* Returns true if the texts have an address that the change would end. */
bool decide_readdress_has_former(
    const struct address_pairs *pairs, const struct address_survey *survey);

#endif
