/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * findings_json.h - the findings in the status, and the JSON keys of older
 * GaussHA versions ("remarks", "warnings"), which are derived from the
 * findings.
 */
#ifndef KEEPER_FEATURES_STATUS_FINDINGS_JSON_H
#define KEEPER_FEATURES_STATUS_FINDINGS_JSON_H

#include "protocol/findings.h"

struct json;

/* Adds the member "findings". */
void findings_json_print(struct json *json, const struct findings *findings);

/* Adds the member "remarks", a list of texts. */
void findings_json_print_remarks(
    struct json *json, const struct findings *findings);

/* Adds the member "warnings", with the findings that finding_ids.h assigns to
 * the given part of the status. */
void findings_json_print_warnings(struct json *json,
    const struct findings *findings, enum finding_place place);

#endif
