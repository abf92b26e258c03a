/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/unfinished.h"

#include <stdlib.h>
#include <string.h>

#include "lib/why.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char text[1024] = "", line[UNFINISHED_LINE_MAX];
	char *const argv[] = { text, text, text };
	struct why what, remedy;
	struct unfinished mark;

	memcpy(text, data, size < sizeof(text) ? size : sizeof(text) - 1);
	if (unfinished_parse(text, &mark))
		unfinished_describe(&mark, &what, &remedy);
	unfinished_write_line(3, argv, line);
	if (strchr(line, '\n') != NULL)
		abort();
	return 0;
}
