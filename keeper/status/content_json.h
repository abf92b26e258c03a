/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * content_json.h - reports in the status which nodes have commits that the
 * primary lacks, and which wait for an administrator before their rebuild.
 */
#ifndef KEEPER_STATUS_CONTENT_JSON_H
#define KEEPER_STATUS_CONTENT_JSON_H

#include "lib/moment.h"

struct json;
struct peers;

/* Adds the member "content", with warnings and their remedies. */
void content_json_print(
    struct json *json, const struct peers *peers, struct moment now);

/* Adds the same as sentences to an open array. */
void content_json_print_remarks(
    struct json *json, const struct peers *peers, struct moment now);

#endif
