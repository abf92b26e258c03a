/* SPDX-License-Identifier: GPL-2.0-or-later */
/* request_handler.h - handles the requests of request.h. */
#ifndef KEEPER_REQUEST_HANDLER_H
#define KEEPER_REQUEST_HANDLER_H

#include "keeper/api/request.h"
#include "lib/moment.h"

struct database;

/* Sets ret_why to a problem that is no failure, such as commits that wait for a
 * standby, or to "". */
void request_handler_complaint(
    const struct database *database, struct moment now, struct why *ret_why);

/* The argument of server_start(). */
void request_handler_to(const struct request *request,
    struct answer *ret_answer, char text[ANSWER_TEXT_MAX]);

#endif
