/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/server_text.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char words[64];
	char *text = malloc(size + 1);

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	text[size] = 0;
	(void)server_text_failure(text);
	(void)server_text_is_damage(text);
	server_text_sentence(text, words, sizeof(words));
	(void)server_text_standby(text, words);
	server_text_upstream(text, words);
	free(text);
	return 0;
}
