/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * record_code.h - encodes the record and its parts for messages and files.
 *
 * Decoding sets in->ok to false for records that no keeper could have made, for
 * example with too many members or an invalid rule.
 */
#ifndef KEEPER_SERVICES_STORE_RECORD_CODE_H
#define KEEPER_SERVICES_STORE_RECORD_CODE_H

struct electors;
struct record;
struct wire_in;
struct wire_out;

/*
 * These two leave out record.electors, the nodes that count toward a majority.
 * If a record lists them, the caller encodes them after the record, in a kind
 * of packet that GaussHA versions before 0.4.0 do not know.
 */
void record_code_put(struct wire_out *out, const struct record *record);
void record_code_get(struct wire_in *in, struct record *ret_record);

void record_code_put_electors(
    struct wire_out *out, const struct electors *electors);
void record_code_get_electors(
    struct wire_in *in, struct electors *ret_electors);

#endif
