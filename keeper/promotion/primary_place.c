/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/primary_place.h"

#include "keeper/database.h"

struct place
primary_place_find(const struct database *database)
{
	uint32_t node = view_last_record(&database->view)->primary.node;
	const struct peer *peer = peers_get(&database->peers, node);

	if (peer == NULL || !peer->has_report || peer->report.place.zone == 0)
		return (struct place){ 1, 1 };
	return peer->report.place;
}
