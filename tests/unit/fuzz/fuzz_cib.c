/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/cib.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "cli/check/check_timeouts.h"
#include "cli/nodes/nodes_observe.h"
#include "lib/why.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct cib cib;
	static struct nodes_pacemaker pacemaker;
	static struct timeouts timeouts;
	struct why why;

	timeouts.n = 0;
	(void)check_parse_timeouts((const char *)data, size, &timeouts, &why);
	(void)nodes_status_parse((const char *)data, size, &pacemaker, &why);
	memset(&cib, 0, sizeof(cib));
	(void)cib_add((const char *)data, size, &cib, &why);
	if (cib.ndatabases > CIB_THINGS_MAX || cib.nbonds > CIB_THINGS_MAX ||
	    cib.nvips > CIB_THINGS_MAX || cib.nleftovers > CIB_THINGS_MAX)
		abort();
	return 0;
}
