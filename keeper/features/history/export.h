/* SPDX-License-Identifier: GPL-2.0-or-later */
/* export.h - carries out the export worker's only request. */
#ifndef KEEPER_FEATURES_HISTORY_EXPORT_H
#define KEEPER_FEATURES_HISTORY_EXPORT_H

#include <stdbool.h>

struct export_request;
struct export_request_answer;
struct why;

/* Writes all events and calls send_answer() for each. Returns false with the
 * reason at the first failure; another process retries the rest. */
bool export_make(const struct export_request *request,
    bool (*send_answer)(const struct export_request_answer *answer),
    struct why *why);

#endif
