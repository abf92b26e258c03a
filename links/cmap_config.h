/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmap_config.h - reads the configuration of the running corosync from cmap,
 * and the address of each link. Blocks while corosync does not answer.
 */
#ifndef LINKS_CMAP_CONFIG_H
#define LINKS_CMAP_CONFIG_H

#include <stdbool.h>

#include "links/config.h"

struct cmap_config;
struct why;

struct cmap_config *cmap_config_open(struct why *why);
void cmap_config_close(struct cmap_config *cmap);

bool cmap_config_read(
    struct cmap_config *cmap, struct config *ret_config, struct why *why);

/* Returns true if the configuration may have changed since the last call. Only
 * the first call waits for corosync. */
bool cmap_config_has_changed(struct cmap_config *cmap);

/* Connects, reads and disconnects. */
bool cmap_config_read_once(struct config *ret_config, struct why *why);

#endif
