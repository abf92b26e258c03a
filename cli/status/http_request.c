/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/http_request.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

bool
http_request_is_whole(const char *text, size_t n)
{
	return memmem(text, n, "\r\n\r\n", 4) != NULL ||
	       memmem(text, n, "\n\n", 2) != NULL;
}

/* Copies the word at *text, and advances *text past it and the following
 * blank. */
static bool
take_word(const char **text, char *ret_word, size_t size)
{
	size_t n = strcspn(*text, " \r\n");

	if (n == 0 || n >= size)
		return false;
	memcpy(ret_word, *text, n);
	ret_word[n] = '\0';
	*text += n + ((*text)[n] == ' ');
	return true;
}

/* Parses a size as PostgreSQL and Patroni write it: 1024, 100kB, 16MB, 1GB. */
static bool
read_size(const char *text, uint64_t *ret_bytes)
{
	static const struct {
		const char *name;
		unsigned shift;
	} units[] = { { "", 0 }, { "B", 0 }, { "kB", 10 }, { "MB", 20 },
		{ "GB", 30 }, { "TB", 40 } };
	uint64_t value = 0;

	if (!isdigit((unsigned char)*text))
		return false;
	for (; isdigit((unsigned char)*text); text++) {
		if (value > UINT32_MAX)
			return false;
		value = value * 10 + (uint64_t)(*text - '0');
	}
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++)
		if (strcasecmp(text, units[i].name) == 0 &&
		    value <= UINT64_MAX >> units[i].shift) {
			*ret_bytes = value << units[i].shift;
			return true;
		}
	return false;
}

/* Some clients write the slash as %2F. */
static bool
read_position(const char *text, struct lsn *ret_lsn)
{
	const char *slash = strcasestr(text, "%2F");
	char plain[LSN_TEXT_MAX];

	if (slash == NULL)
		return lsn_parse(text, ret_lsn);
	return (size_t)snprintf(plain, sizeof(plain), "%.*s/%s",
		   (int)(slash - text), text, slash + 3) < sizeof(plain) &&
	       lsn_parse(plain, ret_lsn);
}

/* Ignores other parameters, such as Patroni's tags. */
static bool
take_parameter(const char *parameter, struct http_request *request)
{
	if (strncmp(parameter, "lag=", 4) == 0) {
		request->limits.has_lag = true;
		return read_size(parameter + 4, &request->limits.lag);
	}
	if (strncmp(parameter, "lsn=", 4) == 0)
		return read_position(parameter + 4, &request->limits.lsn);
	if (strncmp(parameter, "database=", 9) == 0) {
		if (strlen(parameter + 9) >= sizeof(request->database))
			return false;
		strcpy(request->database, parameter + 9);
	}
	return true;
}

int
http_request_read(const char *text, struct http_request *ret_request)
{
	char method[16], target[512];
	char *query, *next;

	memset(ret_request, 0, sizeof(*ret_request));
	if (!take_word(&text, method, sizeof(method)) ||
	    !take_word(&text, target, sizeof(target)) || target[0] != '/' ||
	    strncmp(text, "HTTP/1.", 7) != 0)
		return HTTP_BAD_REQUEST;
	if (strcmp(method, "GET") != 0 && strcmp(method, "HEAD") != 0 &&
	    strcmp(method, "OPTIONS") != 0)
		return HTTP_METHOD_NOT_ALLOWED;
	ret_request->wants_body = method[0] == 'G';
	ret_request->wants_length = method[0] != 'O';
	query = target + strcspn(target, "?");
	if (*query != '\0')
		*query++ = '\0';
	if (strlen(target) >= sizeof(ret_request->path))
		return HTTP_BAD_REQUEST;
	strcpy(ret_request->path, target);
	for (; *query != '\0'; query = next) {
		next = query + strcspn(query, "&");
		if (*next != '\0')
			*next++ = '\0';
		if (!take_parameter(query, ret_request))
			return HTTP_BAD_REQUEST;
	}
	return 0;
}
