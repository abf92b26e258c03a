/* SPDX-License-Identifier: GPL-2.0-or-later */
/* request_handler.h - handles the requests of request.h. */
#ifndef KEEPER_REQUEST_HANDLER_H
#define KEEPER_REQUEST_HANDLER_H

#include "cpg/request.h"
#include "ocf/moment.h"

/* The argument of server_start(). */
void request_handler_to(const struct request *request,
    struct answer *ret_answer, char text[ANSWER_TEXT_MAX]);

/* Carries out each REQUEST_UNREGISTER that an agent could not deliver
 * (registry.h). Must be called often. */
void request_handler_take_revocations(struct moment now);

#endif
