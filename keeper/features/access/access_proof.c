/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/access_proof.h"

#include "keeper/database.h"
#include "lib/fnv1a.h"

uint32_t
access_proof_mark(const char *regions)
{
	uint32_t hash = fnv1a(regions);

	return hash != 0 ? hash : 1;
}

enum access_proof
access_proof_of_state(const struct access_state *state, uint32_t mark)
{
	if (state->rules == 1 + LOCAL_ACCESS_OWNER)
		return state->regions == mark ? ACCESS_PROOF_FULL
					      : ACCESS_PROOF_UNKNOWN;
	return state->rules == 0 && state->problem[0] == '\0'
		   ? ACCESS_PROOF_UNKNOWN
		   : ACCESS_PROOF_WEAK;
}

enum access_proof
access_proof_of_node(const struct database *database)
{
	const struct request_registration *of = &database->registration;

	if (!database->is_registered)
		return ACCESS_PROOF_UNKNOWN;
	if (of->local_access != LOCAL_ACCESS_OWNER)
		return ACCESS_PROOF_WEAK;
	return access_proof_of_state(
	    &database->access, access_proof_mark(of->regions));
}

enum access_proof
access_proof_of_cluster(const struct database *database)
{
	enum access_proof own = access_proof_of_node(database);

	return own == ACCESS_PROOF_FULL ? database->others_access : own;
}
