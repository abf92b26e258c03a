/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/nodelist_cut.h"

#include <string.h>

#include "cpg/corosync_conf.h"
#include "lib/why.h"

#define BLANKS    " \t\r"
#define BLOCK_MAX 4096
#define VALUE_MAX 256

/* Returns true for the line "node {". */
static bool
opens_node(const char *line)
{
	line += strspn(line, BLANKS);
	if (strncmp(line, "node", 4) != 0)
		return false;
	line += 4 + strspn(line + 4, BLANKS);
	return *line == '{';
}

static const char *
end_of_line(const char *line)
{
	const char *end = strchr(line, '\n');

	return end == NULL ? line + strlen(line) : end + 1;
}

/* Returns the position after the line with the closing brace. */
static const char *
end_of_node(const char *line)
{
	while (*line != '\0' && line[strspn(line, BLANKS)] != '}')
		line = end_of_line(line);
	return end_of_line(line);
}

static bool
is_called(const char *from, const char *to, const char *name)
{
	char block[BLOCK_MAX], value[VALUE_MAX];
	size_t n = (size_t)(to - from);

	if (n >= sizeof(block))
		return false;
	memcpy(block, from, n);
	block[n] = '\0';
	return (corosync_conf_get(block, "node.name", value, sizeof(value)) ||
		   corosync_conf_get(
		       block, "node.ring0_addr", value, sizeof(value))) &&
	       strcmp(value, name) == 0;
}

bool
nodelist_cut(const char *text, const char *const names[], unsigned nnames,
    char *ret_text, size_t size, struct why *why)
{
	unsigned ncut = 0;
	size_t n = 0;

	while (*text != '\0') {
		bool is_node = opens_node(text), is_cut = false;
		const char *end =
		    is_node ? end_of_node(text) : end_of_line(text);

		for (unsigned i = 0; is_node && i < nnames; i++)
			is_cut |= is_called(text, end, names[i]);
		ncut += is_cut;
		if (!is_cut) {
			if (n + (size_t)(end - text) >= size)
				break;
			memcpy(ret_text + n, text, (size_t)(end - text));
			n += (size_t)(end - text);
		}
		text = end;
	}
	ret_text[n] = '\0';
	if (ncut == nnames && *text == '\0')
		return true;
	why_set(why,
	    "corosync.conf does not list all lost nodes as corosync does: remove them by hand, then run corosync-cfgtool -R");
	return false;
}
