/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An archive of openGauss: its beginning, its listing, its program, and the
 * output of a program that does not start. */
#include <stdlib.h>
#include <string.h>

#include "cli/check/fitness.h"
#include "cli/setup/archive.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const char *bytes = (const char *)data;
	char *text = strndup(bytes, size);
	struct archive_listing listing;
	struct trial_start trial = { .nmissing = 0 };

	(void)archive_kind(bytes, size);
	(void)archive_program_machine(bytes, size);
	if (text == NULL)
		return 0;
	archive_listing_read(text, &listing);
	if (listing.inner[0] == '-' || (listing.has_dot && !listing.has_server))
		abort();
	(void)fitness_parse_release(text);
	fitness_parse_libraries(text, &trial);
	for (unsigned i = 0; i < trial.nmissing; i++)
		if (strpbrk(trial.missing[i], "' \n") != NULL)
			abort();
	free(text);
	return 0;
}
