/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/node_conf.h"

#include <stdint.h>
#include <stdlib.h>

#include "cli/setup/import_plan.h"
#include "cli/setup/plain_text.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_host.h"
#include "lib/why.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct node_conf conf;
	static struct plan plan;
	static FILE *sink;
	struct why why;
	static const struct plan_host here = { .gausshome = "/opt/og" };
	char *text = malloc(size * 2 + 1);

	if (text == NULL)
		return 0;
	if (sink == NULL)
		sink = fopen("/dev/null", "w");
	if (plain_text_of((const char *)data, size, text, size * 2 + 1, &why) &&
	    node_conf_parse(text, &conf, &why) &&
	    import_plan_make(&conf, &here, &plan, &why)) {
		plan_set_access(&plan, "owner");
		import_print(&plan, &conf, sink);
	}
	free(text);
	return 0;
}
