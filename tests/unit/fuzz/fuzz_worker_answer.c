/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Answers of the keeper's workers, taken as the keeper takes them. */
#include "tests/unit/fuzz/worker_answer.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	if (size > 0)
		worker_answer_try(data[0], data + 1, size - 1);
	return 0;
}
