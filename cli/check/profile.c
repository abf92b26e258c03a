/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/profile.h"

#include <stdio.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "lib/clean_environment.h"

static bool
names_libraries(const char *line)
{
	line += strspn(line, " \t");
	return *line != '#' &&
	       (strstr(line, "LD_LIBRARY_PATH=") != NULL ||
		   strstr(line, "PYTHONPATH=") != NULL) &&
	       (strstr(line, "$GPHOME") != NULL ||
		   strstr(line, "${GPHOME") != NULL);
}

bool
profile_names_libraries(const char *text)
{
	while (*text != '\0') {
		size_t n = strcspn(text, "\n");
		char line[1024];

		snprintf(line, sizeof(line), "%.*s",
		    (int)(n < sizeof(line) ? n : sizeof(line) - 1), text);
		if (names_libraries(line))
			return true;
		text += n + (text[n] == '\n');
	}
	return false;
}

bool
profile_in_etc_names_libraries(void)
{
	static char text[65536];

	return clean_environment_names_others(CLEAN_ENVIRONMENT_LIBRARIES) ||
	       clean_environment_names_others("PYTHONPATH") ||
	       (small_file_read("/etc", "profile", text, sizeof(text)) > 0 &&
		   profile_names_libraries(text));
}
