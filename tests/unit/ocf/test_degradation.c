/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/check.h"

#include "ocf/agent.h"

/* One monitor after the other; timeout is found out with LOOK_UP. */
static void
the_record_is_cleared_once_it_is_over_and_has_expired(void)
{
	static const struct {
		int64_t now_s;
		bool is_degraded;
		enum degradation_step step;
	} rows[] = {
		{ 100, false, DEGRADATION_WAIT },
		{ 103, true, DEGRADATION_REMEMBER },
		{ 106, true, DEGRADATION_WAIT },
		{ 200, true, DEGRADATION_WAIT },
		{ 203, false, DEGRADATION_LOOK_UP }, /* due at 250 */
		{ 206, false, DEGRADATION_WAIT },
		{ 209, true, DEGRADATION_REMEMBER }, /* recorded anew */
		{ 251, false, DEGRADATION_LOOK_UP },
		{ 299, false, DEGRADATION_WAIT },
		{ 300, false, DEGRADATION_CLEAR },
	};
	struct degradation degradation = { 0 };
	int64_t due_s = 250;

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		enum degradation_step step = decide_degradation(
		    &degradation, rows[i].is_degraded, rows[i].now_s);

		CHECK_EQ(step, rows[i].step);
		if (step == DEGRADATION_LOOK_UP) {
			degradation.due_s = due_s;
			due_s += 50;
		}
	}
	CHECK_EQ(degradation.begun_s, 209);
}

CHECK_CASES(the_record_is_cleared_once_it_is_over_and_has_expired)
