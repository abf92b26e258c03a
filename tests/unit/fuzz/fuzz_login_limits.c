/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_environment.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct login_user user = { .name = "omm",
		.uid = 1001,
		.groups = { 1, { 2000 }, { "dbgrp" } } };
	struct login_limits limits = { 0 };
	char *text = malloc(size + 1);

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	text[size] = 0;
	server_limits_parse(text, &user, &limits);
	free(text);
	return 0;
}
