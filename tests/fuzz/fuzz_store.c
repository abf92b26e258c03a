/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/store.h"

#include <stdlib.h>
#include <string.h>

#include "keeper/features/history/cause_watch.h"
#include "tests/fuzz/again.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static unsigned char buf[65536], again[65536];

/* Gives the fuzzer's bytes a header that lets them through. */
static size_t
seal(unsigned kind, const uint8_t *data, size_t size)
{
	struct wire_out out = wire_begin(buf, sizeof(buf), kind, "db");

	for (size_t i = 0; i < size; i++)
		wire_put(&out, data[i], 1);
	return wire_end(&out);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct history history;
	struct stored_state ledger;
	size_t n;

	if (size < 1 || size > 32768)
		return 0;
	(void)store_get_state(data, size, "db", &ledger);
	if (cause_watch_get(data, size).kind >= ENDING_KINDS)
		abort();
	n = seal(64 + data[0] % 6, data + 1, size - 1);
	(void)store_get_history(buf, n, "db", &history);
	(void)store_get_watermark(buf, n, "db", &(struct watermark){ 0 });
	if (store_get_exported(buf, n, "db", &history) &&
	    store_put_exported(again, sizeof(again), "db", &history) == 0)
		abort();
	if (!store_get_state(buf, n, "db", &ledger))
		return 0;
	again_must_be(buf, n, again,
	    store_put_state(again, sizeof(again), "db", &ledger));
	return 0;
}
