/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * bad_packet_log.h - logs packets that cannot be used, at most once a minute
 * for each sender and fault, so that a node that repeats them does not fill the
 * log.
 */
#ifndef CPG_BAD_PACKET_LOG_H
#define CPG_BAD_PACKET_LOG_H

#include "lib/moment.h"
#include "lib/wire.h"

void bad_packet_log_about(uint32_t sender, enum wire_fault fault,
    unsigned version, struct moment now);

#endif
