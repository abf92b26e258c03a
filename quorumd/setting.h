/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * setting.h - the parsed configuration of the quorum device, and its errors.
 * Pure.
 */
#ifndef QUORUMD_SETTING_H
#define QUORUMD_SETTING_H

#include <stddef.h>

#include "lib/why.h"
#include "links/config.h"
#include "quorumd/ping.h"

#define SETTING_GATEWAYS_MAX 8

struct setting {
	unsigned ngateways;
	struct ip gateways[SETTING_GATEWAYS_MAX];
	unsigned needed; /* how many of the gateways must answer */
	struct gateway_rules rules;
	char interface[CONFIG_VALUE_MAX]; /* "": the routing table decides */
	uint16_t port;
	bool relays;    /* messages are also sent through the gateway */
	bool is_single; /* the site declares that the gateway is one device */
	/*
	 * If true, only authenticated messages count as signs of life, not
	 * replies to pings and ARP.
	 */
	bool only_signed;
	int64_t decision_ms;
	char key_file[CONFIG_VALUE_MAX];
	/* An error that keeps the device from voting for half of the nodes; "":
	 * none. */
	struct why error;
	struct why warning; /* "": none */
};

void setting_read(const struct config *config, struct setting *ret_setting);

#endif
