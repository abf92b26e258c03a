/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/death.h"

#include "lib/proc_table.h"
#include "tests/unit/check.h"

static const struct death_facts held = { .nthreads = 49,
	.nalive = 49,
	.nimmune = 2,
	.is_signal_pending = true,
	.has_dumper = true };

static void
a_dump_proves_a_death_only_if_no_thread_can_run_again(void)
{
	struct death_facts unsignalled = held, running = held, immune = held;

	unsignalled.is_signal_pending = false;
	running.nrunning = 1;
	immune.nimmune = 49;
	CHECK(decide_death(&held) == DEATH_DUMPING);
	CHECK(decide_death(&unsignalled) == DEATH_UNPROVEN);
	CHECK(decide_death(&running) == DEATH_UNPROVEN);
	CHECK(decide_death(&immune) == DEATH_UNPROVEN);
}

static void
a_debugger_or_an_unreadable_process_is_no_death(void)
{
	struct death_facts debugged = held, unknown = { 0 };

	debugged.has_dumper = false;
	CHECK(decide_death(&debugged) == DEATH_NONE);
	CHECK(decide_death(&unknown) == DEATH_NONE);
}

static void
an_exit_proves_a_death_when_every_thread_has_begun_it(void)
{
	struct death_facts facts = { .nthreads = 49, .nalive = 1 };

	CHECK(decide_death(&facts) == DEATH_NONE);
	facts.nalive = 0;
	CHECK(decide_death(&facts) == DEATH_EXITING);
	facts.kernel_dumps = true;
	CHECK(decide_death(&facts) == DEATH_DUMPING);
}

static bool
is_suspect(const char *text)
{
	struct proc_stat stat;

	return proc_stat_parse(text, &stat) && death_is_possible(&stat);
}

#define STAT(state, flags)                                                     \
	"7 (gaussdb) " state " 1 7 7 0 -1 " flags                              \
	" 9 9 0 0 68 106 3 3 20 0 49 0 2311424"

static void
the_main_thread_shows_a_possible_death(void)
{
	CHECK(!is_suspect(STAT("S", "4194304")));
	CHECK(!is_suspect(STAT("T", "4194304")));
	CHECK(is_suspect(STAT("t", "4194304")));
	CHECK(is_suspect(STAT("R", "4194308")));
	CHECK(is_suspect(STAT("I", "4195328")));
}

CHECK_CASES(a_dump_proves_a_death_only_if_no_thread_can_run_again,
    a_debugger_or_an_unreadable_process_is_no_death,
    an_exit_proves_a_death_when_every_thread_has_begun_it,
    the_main_thread_shows_a_possible_death)
