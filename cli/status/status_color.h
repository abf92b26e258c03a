/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * status_color.h - chooses colours for the keeper's status: red if an
 * administrator has to act, yellow if the problem may pass by itself.  Pure.
 */
#ifndef CLI_STATUS_STATUS_COLOR_H
#define CLI_STATUS_STATUS_COLOR_H

#include "cli/color.h"

struct json_value;

/* For a node. */
enum color status_color_keeper(const struct json_value *node);
enum color status_color_state(const struct json_value *node);
enum color status_color_lease(const struct json_value *node);
enum color status_color_gateway(const struct json_value *node);

/* For a database: the heading above its nodes, and the outlook below them. */
enum color status_color_head(const struct json_value *database);
enum color status_color_outlook(const struct json_value *database);

#endif
