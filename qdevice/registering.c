/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qdevice/registering.h"

#include <string.h>

#include "cpg/link/ring_state.h"
#include "lib/why.h"
#include "qdevice/decide_register.h"
#include "qdevice/device.h"

static bool
begin(struct registering *registering, uint32_t self, struct moment now,
    struct why *why)
{
	if (registering->source != NULL)
		return true;
	registering->source = ring_state_open(why);
	registering->begun = registering->settled = now;
	registering->gathers = 0;
	if (registering->source == NULL)
		return false;
	registering->is_registered = device_is_registered(self);
	return true;
}

enum registering_verdict
registering_look(struct registering *registering, const struct config *config,
    struct moment now, struct why *why)
{
	struct register_facts facts;
	struct ring_shape shape;
	struct ring_state state;

	if (!begin(registering, config->self, now, why))
		return REGISTERING_FAILED;
	ring_state_read_shape(registering->source, &shape);
	if (!ring_state_read(registering->source, config, &shape, &state)) {
		why_set(why, "corosync does not tell of its ring");
		return REGISTERING_FAILED;
	}
	if (state.gathers != registering->gathers)
		registering->settled = now;
	registering->gathers = state.gathers;
	facts = (struct register_facts){
		.is_registered = registering->is_registered,
		.linked = state.linked,
		.members = ring_state_members(registering->source, config),
		.settled_ms = moment_between_ms(registering->settled, now),
		.waited_ms = moment_between_ms(registering->begun, now),
	};
	return decide_register(&facts) ? REGISTERING_NOW : REGISTERING_WAIT;
}

void
registering_end(struct registering *registering)
{
	ring_state_close(registering->source);
	memset(registering, 0, sizeof(*registering));
}
