/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/tolerance_settings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TOKEN_MS       3000 /* corosync's defaults */
#define COEFFICIENT_MS 650

bool
tolerance_settings_parse(const char *text, unsigned *ret_seconds)
{
	char *unit;
	unsigned long number = strtoul(text, &unit, 10);

	*ret_seconds = (unsigned)number;
	return text[0] >= '0' && text[0] <= '9' &&
	       (unit[0] == '\0' || strcmp(unit, "s") == 0) &&
	       number >= TOLERANCE_MIN_S && number <= TOLERANCE_MAX_S;
}

long
tolerance_settings_token_ms(const struct settings *settings)
{
	long coefficient = settings_number(
	    settings, "totem.token_coefficient", COEFFICIENT_MS);
	long nnodes = settings_nodes(settings);

	return settings_number(settings, "runtime.config.totem.token",
	    settings_number(settings, "totem.token", TOKEN_MS) +
		coefficient * (nnodes > 2 ? nnodes - 2 : 0));
}

long
tolerance_settings_consensus_ms(const struct settings *settings)
{
	return settings_number(settings, "runtime.config.totem.consensus",
	    settings_number(settings, "totem.consensus",
		tolerance_settings_token_ms(settings) * 6 / 5));
}

unsigned
tolerance_settings_seconds(const struct settings *settings)
{
	return tolerance_of((uint32_t)tolerance_settings_token_ms(settings),
	    (uint32_t)tolerance_settings_consensus_ms(settings));
}

static bool
has(const struct settings *settings, const char *section, const char *name,
    long value)
{
	char key[SETTINGS_NAME_MAX];

	snprintf(key, sizeof(key), "%s.%s", section, name);
	return settings_number(settings, key, -1) == value;
}

/* Counts them, because a file's sections do not have their links' numbers. */
static bool
has_link_timers(
    const struct settings *settings, const struct tolerance_timers *timers)
{
	const char *transport = settings_find(settings, "totem.transport");
	unsigned n = 0;
	char link[32];

	for (unsigned i = 0; i < SETTINGS_LINKS_MAX; i++) {
		snprintf(link, sizeof(link), "totem.interface.%u", i);
		n += has(settings, link, "knet_ping_interval",
			 timers->ping_interval_ms) &&
		     has(settings, link, "knet_ping_timeout",
			 timers->ping_timeout_ms) &&
		     has(settings, link, "knet_pong_count", timers->pong_count);
	}
	return n >= settings_links(settings) ||
	       (transport != NULL && strcmp(transport, "knet") != 0);
}

static bool
has_device_timers(
    const struct settings *settings, const struct tolerance_timers *timers)
{
	const char *model = settings_find(settings, "quorum.device.model");

	return model == NULL || strcmp(model, "gateway") != 0 ||
	       (has(settings, "quorum.device", "timeout",
		    timers->device_timeout_ms) &&
		   has(settings, "quorum.device", "sync_timeout",
		       timers->sync_timeout_ms));
}

unsigned
tolerance_settings_complete_s(const struct settings *settings)
{
	unsigned seconds = tolerance_settings_seconds(settings);
	struct tolerance_timers timers;

	if (seconds == 0)
		return 0;
	timers = tolerance_timers(seconds);
	if (has(settings, "totem", "token_coefficient", 0) &&
	    has(settings, "totem", "token_retransmits_before_loss_const",
		timers.retransmits) &&
	    has_link_timers(settings, &timers) &&
	    has_device_timers(settings, &timers))
		return seconds;
	return 0;
}
