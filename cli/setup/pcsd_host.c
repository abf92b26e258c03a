/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/pcsd_host.h"

#include <stdio.h>
#include <string.h>

#include "cli/json_read.h"
#include "gauss/files/small_file.h"
#include "lib/why.h"

#define FILE_MAX (256 * 1024)
#define LETTERS  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

/* Accepts only characters that need no quoting in a request. */
static bool
copy_checked(const char *text, const char *allowed, char *ret_text, size_t size)
{
	size_t n = strlen(text);

	snprintf(ret_text, size, "%s", text);
	return n > 0 && n < size && strspn(text, allowed) == n;
}

bool
pcsd_host_parse(const char *text, const char *node, struct pcsd_host *ret_host)
{
	struct json_document document;
	const struct json_value *host, *destination;
	struct why why;
	int64_t port;
	bool is_usable;

	if (!json_read_open(text, strlen(text), &document, &why))
		return false;
	host = json_read_member(
	    json_read_member(document.root, "known_hosts"), node);
	destination = json_read_first(host, "dest_list");
	port = json_read_number(destination, "port");
	ret_host->port = (unsigned)port;
	is_usable =
	    port > 0 && port <= UINT16_MAX &&
	    copy_checked(json_read_text(destination, "addr"), LETTERS ".:-_",
		ret_host->address, sizeof(ret_host->address)) &&
	    copy_checked(json_read_text(host, "token"), LETTERS "+/=-_",
		ret_host->token, sizeof(ret_host->token));
	json_read_close(&document);
	return is_usable;
}

bool
pcsd_host_read(const char *node, struct pcsd_host *ret_host)
{
	static char text[FILE_MAX];
	bool is_found = small_file_read("/var/lib/pcsd", "known-hosts", text,
			    sizeof(text)) > 0 &&
			pcsd_host_parse(text, node, ret_host);

	explicit_bzero(text, sizeof(text));
	return is_found;
}
