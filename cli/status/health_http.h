/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * health_http.h - the HTTP response to a load balancer's request.
 */
#ifndef CLI_STATUS_HEALTH_HTTP_H
#define CLI_STATUS_HEALTH_HTTP_H

#include <stddef.h>

/*
 * request: "" if it is incomplete. database: the default if the request names
 * none, or "".  Waits for the keeper.  The caller frees the response, which is
 * NULL if memory is short.
 */
char *health_answer(
    const char *request, const char *database, size_t *ret_size);

#endif
