/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/term_file.h"

#include <inttypes.h>
#include <string.h>

#include "gauss/files/owner_file.h"
#include "gauss/instance.h"
#include "gauss/sessions/session.h"
#include "lib/why.h"

bool
term_file_write(const struct instance *instance, uint64_t term, struct why *why)
{
	uint32_t value = (uint32_t)term;
	int error;

	if (value != term) {
		why_set(why,
		    "the term %" PRIu64 " is above what openGauss knows", term);
		return false;
	}
	error = owner_file_write(instance, "term_file", &value, sizeof(value));
	if (error == 0)
		return true;
	why_set(why, "term_file in %s cannot be written: %s", instance->datadir,
	    strerror(-error));
	return false;
}

void
term_file_complete(const struct instance *instance, struct server_state *state)
{
	uint32_t value;
	char bytes[sizeof(value) + 1];

	if (state->role != ROLE_PRIMARY || state->term != 0 ||
	    owner_file_read(instance, "term_file", bytes, sizeof(bytes)) !=
		(ssize_t)sizeof(value))
		return;
	memcpy(&value, bytes, sizeof(value));
	state->term = value;
}
