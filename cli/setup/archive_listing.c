/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/archive_listing.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define BLANKS " \t"

/* The other components, OM and CM, are .tar.gz files. */
#define INNER_END ".tar.bz2"
/* The server in the archive of openGauss Lite is a tar file with gzip. */
#define LITE_BEGIN "openGauss-"
#define LITE_END   ".bin"

static bool
ends_with(const char *text, const char *end)
{
	size_t n = strlen(text), m = strlen(end);

	return n >= m && strcmp(text + n - m, end) == 0;
}

static bool
is_lite(const char *name)
{
	const char *slash = strrchr(name, '/');

	return strncmp(slash != NULL ? slash + 1 : name, LITE_BEGIN,
		   strlen(LITE_BEGIN)) == 0 &&
	       ends_with(name, LITE_END);
}

static void
add_member(const char *name, struct archive_listing *listing)
{
	const char *path = strncmp(name, "./", 2) == 0 ? name + 2 : name;

	if (strcmp(path, ARCHIVE_PROGRAM) == 0) {
		listing->has_server = true;
		listing->has_dot = path != name;
	}
	listing->has_scripts |= strcmp(name, ARCHIVE_SCRIPTS) == 0 ||
				ends_with(name, "/" ARCHIVE_SCRIPTS);
	/* tar would take a name that begins with "-" for an option. */
	if (listing->inner[0] != '\0' || name[0] == '-' ||
	    (!ends_with(name, INNER_END) && !is_lite(name)))
		return;
	strcpy(listing->inner, name);
	listing->inner_is_gzip = is_lite(name);
}

/* A line has the mode, the owner, the size, the date, the time and the name. */
static void
read_line(const char *line, struct archive_listing *listing)
{
	char name[ARCHIVE_MEMBER_MAX];
	uint64_t bytes;

	if (sscanf(line, "%*s %*s %" SCNu64 " %*s %*s %255[^\n]", &bytes,
		name) != 2)
		return;
	listing->bytes += bytes;
	add_member(name, listing);
}

void
archive_listing_read(const char *text, struct archive_listing *ret_listing)
{
	memset(ret_listing, 0, sizeof(*ret_listing));
	while (*text != '\0') {
		read_line(text, ret_listing);
		text += strcspn(text, "\n");
		text += *text == '\n';
	}
}
