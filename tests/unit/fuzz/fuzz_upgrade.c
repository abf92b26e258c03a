/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/upgrade_check.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/upgrade.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void
fuzz_state(const char *text)
{
	struct upgrade_state state = upgrade_state_parse(text);
	char again[UPGRADE_STATE_MAX];

	upgrade_state_format(state, again);
	if ((state.phase != UPGRADE_INVALID && strcmp(again, text) != 0) ||
	    upgrade_state_parse_number(text) > 99999)
		abort();
}

static void
fuzz_version(const char *text)
{
	char once[UPGRADE_VERSION_MAX], twice[UPGRADE_VERSION_MAX];

	if (upgrade_convert_version(text, once) &&
	    (!upgrade_convert_version(once, twice) || strcmp(once, twice) != 0))
		abort();
}

/* The names become part of an SQL literal. */
static void
fuzz_bki(char *text)
{
	g_autoptr(GString) names = g_string_new("");

	upgrade_check_list_objects(text, names);
	if (strpbrk(names->str, "'\\\n") != NULL)
		abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup((const char *)data, size);

	if (text == NULL)
		return 0;
	fuzz_state(text);
	fuzz_version(text);
	fuzz_bki(text);
	free(text);
	return 0;
}
