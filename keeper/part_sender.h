/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * part_sender.h - collects this node's part for a gaussha report on another
 * node.
 *
 * A child process runs "gaussha report --local" and sends the file
 * (part_transfer.h). The request contains only numbers.
 */
#ifndef KEEPER_PART_SENDER_H
#define KEEPER_PART_SENDER_H

#include <stdbool.h>
#include <stdint.h>

struct answer;
struct request;
struct wire_packet;

/* Handles REQUEST_PARTS: passes it to the other keepers. */
void part_sender_request(const struct request *request, struct answer *answer);

/* Returns false for a packet of another kind. A new request ends the previous
 * one. */
bool part_sender_on_packet(uint32_t sender, const struct wire_packet *packet);

void part_sender_stop(void);

#endif
