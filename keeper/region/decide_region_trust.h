/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_region_trust.h - must the other region's notices be signed, and may
 * this node's database trust the other region's addresses?
 */
#ifndef KEEPER_REGION_DECIDE_REGION_TRUST_H
#define KEEPER_REGION_DECIDE_REGION_TRUST_H

#include <stdbool.h>

#include "keeper/firewall/access_proof.h"

struct region_signing_facts {
	bool is_marked;      /* this node has stored the requirement */
	bool peer_is_marked; /* another node of this region has */
	bool verifies;       /* this node's key has proven a notice */
	bool all_verify;     /* so have the keys of all nodes of this region */
	bool others_verify;  /* and of the other one, by a proven notice */
};

/* Returns true if only proven notices are accepted. */
bool decide_region_trust_requires(const struct region_signing_facts *facts);

/* Returns true if this node must store that requirement. It begins only when
 * all nodes have the same key, so that none of them is cut off. */
bool decide_region_trust_marks(const struct region_signing_facts *facts);

struct region_filter_facts {
	bool is_wanted; /* local_access=owner */
	enum access_proof own;
	bool has_asked;   /* each node of the other region was tried */
	bool is_reported; /* its last notice has the state of its filter */
	enum access_proof other;
};

/* Returns why no further address of the other region may be trusted, or NULL.
 */
const char *decide_region_trust_admits(const struct region_filter_facts *facts);

#endif
