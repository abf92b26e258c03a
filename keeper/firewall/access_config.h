/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_config.h - keeps the answers of access_cib.h up to date, for the
 * databases that no agent and no other keeper describes.
 */
#ifndef KEEPER_FIREWALL_ACCESS_CONFIG_H
#define KEEPER_FIREWALL_ACCESS_CONFIG_H

#include "keeper/firewall/access_cib.h"

/* Returns the last answer. It is forgotten unless this is called between any
 * two reviews, so it is newer than the database's last registration. */
const struct access_cib *access_config_get(const char *database);

/* Must be called often; does not block. Asks Pacemaker when its configuration
 * has changed, and once a minute. */
void access_config_review(struct moment now);

#endif
