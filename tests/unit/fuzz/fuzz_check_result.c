/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_result.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* The input begins inside a finding, where the fuzzer would rarely arrive. */
int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct findings none;
	static struct check_result result;
	static struct remote_node node = { .name = "n2", .state = REMOTE_DONE };
	static char output[8192];
	char *text = strndup((const char *)data, size);

	if (text == NULL)
		return 0;
	snprintf(output, sizeof(output),
	    "{\"faults\":0,\"findings\":[{\"sentence\":\"%s\"}]}", text);
	free(text);
	node.output = output;
	check_result_init(&result, "n1", &none);
	check_result_add(&result, &node);
	check_result_add(&result, &node);
	if (result.findings.n == 0 || check_result_json(&result)[0] != '{')
		abort();
	return 0;
}
