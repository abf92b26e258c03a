/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/markers/untried.h"

#include <stdlib.h>

#include "lib/wire.h"
#include "protocol/files.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static unsigned char bytes[UNTRIED_BYTES_MAX];
	static struct untried list;

	(void)FILES_GET(data, size, NULL, STORED_UNTRIED, &list);
	(void)decide_untried_undo(&list, "a = 1\n");
	decide_untried_notice(&list, "a = 1\n", 1);
	decide_untried_settle(&list, 1);
	decide_untried_redone(&list, 1, 1);
	if (FILES_PUT(bytes, sizeof(bytes), NULL, STORED_UNTRIED, &list) == 0)
		abort();
	return 0;
}
