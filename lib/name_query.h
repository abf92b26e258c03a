/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * name_query.h - queries the name services (nsswitch.conf) without blocking the
 * caller.
 *
 * The C library's functions return only when the last service has replied or
 * timed out. Therefore a child process calls them. It caches the result in
 * /run/gaussha for later queries, which may run while the service is down.
 */
#ifndef LIB_NAME_QUERY_H
#define LIB_NAME_QUERY_H

#include <stddef.h>
#include <sys/types.h>

struct name_query {
	const char *key; /* name of the cache file */
	/* Runs in the child. Returns the length of the result without the NUL,
	 * or 0 if there is none. */
	size_t (*ask)(const void *context, char *ret_text, size_t size);
	const void *context;
	int first_ms; /* how long to wait if there is no cached result */
};

/*
 * Returns the length of the result, or 0 if there is none in time. A cached
 * result is returned immediately if it is less than a minute old; an older one
 * is returned if no new result arrives within 0.2 s.
 */
size_t name_query(const struct name_query *query, char *ret_text, size_t size);

#endif
