/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/conf_change.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Whatever the text was, it says the value afterwards and has lost nothing. */
int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	size_t room = 2 * size + 64;
	char *text = malloc(size + 1), *changed = malloc(room),
	     *again = malloc(room);
	ssize_t n;

	if (text != NULL && changed != NULL && again != NULL) {
		memcpy(text, data, size);
		text[size] = 0;
		n = conf_text_set(text, "names", "a 'b'", changed, room);
		if (n < 0 || (n > 0 && (size_t)n != strlen(changed)) ||
		    (n > 0 && conf_text_set(
				  changed, "names", "a 'b'", again, room) != 0))
			abort();
	}
	free(text);
	free(changed);
	free(again);
	return 0;
}
