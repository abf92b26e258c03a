/* SPDX-License-Identifier: GPL-2.0-or-later */
/* request_handler.h - passes each request of request.h to its handler. */
#ifndef KEEPER_DISPATCH_REQUEST_HANDLER_H
#define KEEPER_DISPATCH_REQUEST_HANDLER_H

#include <sys/types.h>

#include "protocol/request.h"

struct keeper;

/* uid is the client's: root or a member of haclient. Does not block. */
void request_handler_answer(struct keeper *keeper, uid_t uid,
    const struct request *request, struct answer *ret_answer,
    char text[ANSWER_TEXT_MAX]);

#endif
