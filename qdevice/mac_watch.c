/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qdevice/mac_watch.h"

#include <string.h>

bool
mac_watch_hear(struct mac_watch *watch, unsigned place,
    const uint8_t mac[QDEVICE_MAC], bool is_missing, struct moment now)
{
	uint8_t(*own)[QDEVICE_MAC] = watch->nodes[place].own;
	unsigned *n = &watch->nodes[place].nown, i = 0;
	bool is_known;

	while (i < *n && memcmp(own[i], mac, QDEVICE_MAC) != 0)
		i++;
	if (is_missing) {
		/* Another host can be recognized only if the node's own
		 * addresses are known, from the time when it was in the
		 * ring. */
		if (i < *n || *n == 0)
			return false;
		is_known =
		    watch->nodes[place].heard.ms != 0 &&
		    memcmp(watch->nodes[place].foreign, mac, QDEVICE_MAC) == 0;
		memcpy(watch->nodes[place].foreign, mac, QDEVICE_MAC);
		watch->nodes[place].heard = now;
		return !is_known;
	}
	watch->nodes[place].heard = (struct moment){ 0 };
	if (i == *n && *n < MAC_WATCH_OWN_MAX)
		++*n;
	if (i == MAC_WATCH_OWN_MAX)
		i--;
	memmove(own[1], own[0], i * QDEVICE_MAC);
	memcpy(own[0], mac, QDEVICE_MAC);
	return false;
}

unsigned
mac_watch_find(
    const struct mac_watch *watch, uint32_t missing, struct moment now)
{
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if ((missing >> i & 1) != 0 && watch->nodes[i].heard.ms != 0 &&
		    moment_between_ms(watch->nodes[i].heard, now) <
			MAC_WATCH_MS)
			return i;
	return CONFIG_NODES_MAX;
}
