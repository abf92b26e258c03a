/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/setting_table.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* The input is the value of one setting for each parser. */
int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const char *const names[] = { "thread_pool_attr",
		"thread_pool_stream_attr", "redo_bind_cpu_attr",
		"shared_buffers", "max_connections", "wal_sender_timeout" };
	static struct setting_facts facts = { .processors = { 4, 1 },
		.memory_bytes = 1e10 };
	char *text = strndup((const char *)data, size);

	if (text == NULL)
		return 0;
	setting_table_assign(&facts, "enable_thread_pool", "on", "");
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		setting_table_assign(&facts, names[i], text, "");
	if (!decide_setting_may_change(&facts, &facts, NULL))
		abort();
	free(text);
	return 0;
}
