/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/silent_keeper.h"

#include <string.h>

#include "lib/wire.h"

/*
 * A keeper sends reports twice a second. If it has not received its own for
 * this long, it was paused itself.
 */
#define SELF_MS 1500

void
silent_keeper_regroup(struct silent_keeper *silent_keeper,
    const struct partition_group *group, struct moment now)
{
	memset(silent_keeper, 0, sizeof(*silent_keeper));
	silent_keeper->nnodes = group->nnodes;
	for (unsigned i = 0; i < group->nnodes; i++) {
		silent_keeper->nodes[i].node = group->nodes[i];
		silent_keeper->nodes[i].heard = now;
	}
}

void
silent_keeper_on_message(
    struct silent_keeper *silent_keeper, uint32_t node, struct moment now)
{
	for (unsigned i = 0; i < silent_keeper->nnodes; i++)
		if (silent_keeper->nodes[i].node == node)
			silent_keeper->nodes[i].heard = now;
}

static bool
is_silent(const struct silent_keeper *silent_keeper, unsigned i, int64_t for_ms,
    struct moment now)
{
	return moment_between_ms(silent_keeper->nodes[i].heard, now) >= for_ms;
}

bool
silent_keeper_hears_itself(
    const struct silent_keeper *silent_keeper, uint32_t self, struct moment now)
{
	for (unsigned i = 0; i < silent_keeper->nnodes; i++)
		if (silent_keeper->nodes[i].node == self &&
		    is_silent(silent_keeper, i, SELF_MS, now))
			return false;
	return true;
}

uint32_t
silent_keeper_find_mute(const struct silent_keeper *silent_keeper,
    uint32_t self, int64_t mute_ms, struct moment now)
{
	uint32_t mute = 0;

	if (!silent_keeper_hears_itself(silent_keeper, self, now))
		return 0;
	for (unsigned i = 0; i < silent_keeper->nnodes; i++)
		if (silent_keeper->nodes[i].node != self &&
		    is_silent(silent_keeper, i, mute_ms, now))
			mute = silent_keeper->nodes[i].node;
	return mute;
}

size_t
silent_keeper_put(unsigned char *buf, size_t size,
    enum silent_keeper_notice notice, uint32_t node)
{
	struct wire_out out = wire_begin(buf, size,
	    notice == SILENT_KEEPER_MUTE ? SILENT_KEEPER_KIND_MUTE
					 : SILENT_KEEPER_KIND_HERE,
	    WIRE_NO_DATABASE);

	wire_put(&out, node, 4);
	return wire_end(&out);
}

enum silent_keeper_notice
silent_keeper_get(const struct wire_packet *packet, uint32_t *ret_node)
{
	struct wire_in in = packet->in;
	uint32_t node = (uint32_t)wire_get(&in, 4);

	if (packet->kind != SILENT_KEEPER_KIND_MUTE &&
	    packet->kind != SILENT_KEEPER_KIND_HERE)
		return SILENT_KEEPER_NONE;
	if (!wire_is_read(&in))
		return SILENT_KEEPER_NONSENSE;
	*ret_node = node;
	return packet->kind == SILENT_KEEPER_KIND_MUTE ? SILENT_KEEPER_MUTE
						       : SILENT_KEEPER_HERE;
}
