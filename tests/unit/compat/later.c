/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A keeper of a release that is yet to come, for
 * tests/unit/compat/test_later.py: the linker puts these before the product's
 * own functions.  All that it says to other nodes, and all that it writes, has
 * more behind what today's release knows.
 */
#include <stdio.h>

#include "keeper/services/group/report.h"
#include "lib/wire.h"

#define LATER "99.0.0"

size_t __real_wire_end(struct wire_out *out);
size_t __wrap_wire_end(struct wire_out *out);
void __real_own_report_make(
    const struct database *database, struct report *report);
void __wrap_own_report_make(
    const struct database *database, struct report *report);

size_t
__wrap_wire_end(struct wire_out *out)
{
	size_t block = wire_begin_block(out);

	wire_put_text(out, "what nobody knows yet");
	wire_put(out, UINT64_MAX, 8);
	wire_end_block(out, block);
	return __real_wire_end(out);
}

void
__wrap_own_report_make(const struct database *database, struct report *report)
{
	__real_own_report_make(database, report);
	snprintf(report->version, sizeof(report->version), "%s", LATER);
}
