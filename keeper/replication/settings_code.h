/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * settings_code.h - the packet with the settings of the primary, for a node
 * without data.
 */
#ifndef KEEPER_REPLICATION_SETTINGS_CODE_H
#define KEEPER_REPLICATION_SETTINGS_CODE_H

#include <stdbool.h>
#include <stddef.h>

struct primary_settings;
struct wire_packet;

/* Returns the packet's size, or 0 if it does not fit. Settings with an empty
 * owner are a request for the primary's. */
size_t settings_code_put(unsigned char *buf, size_t size, const char *database,
    const struct primary_settings *settings);

/* Returns false if the packet is of another kind or invalid. */
bool settings_code_get(
    const struct wire_packet *packet, struct primary_settings *ret_settings);

#endif
