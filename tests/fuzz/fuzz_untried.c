/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/markers/untried.h"

#include <stdlib.h>

#include "lib/wire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static unsigned char bytes[UNTRIED_BYTES_MAX];
	static struct untried list;
	struct wire_out out = { bytes, sizeof(bytes), 0, true };

	untried_get(&(struct wire_in){ data, size, 0, true }, &list);
	(void)decide_untried_undo(&list, "a = 1\n");
	decide_untried_notice(&list, "a = 1\n", 1);
	decide_untried_settle(&list, 1);
	decide_untried_redone(&list, 1, 1);
	untried_put(&out, &list);
	if (!out.ok)
		abort();
	return 0;
}
