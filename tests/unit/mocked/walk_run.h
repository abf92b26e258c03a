/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * walk_run.h - replaces run() and the password's prompt, so that the commands
 * of a plan change the simulated host of walk.h.
 */
#ifndef TESTS_MOCKED_WALK_RUN_H
#define TESTS_MOCKED_WALK_RUN_H

#include "cli/cluster/pacemaker_state.h"
#include "cli/setup/password.h"
#include "lib/run.h"
#include "lib/text.h"
#include "tests/unit/walk.h"

static char line[16384];

/* The test defines it.  It returns false if the command in line fails, as a
 * real one does that must not be repeated. */
static bool simulate(struct why *why);

static inline bool
has(const char *words)
{
	return strstr(line, words) != NULL;
}

/* For a command that fails if its result exists. */
static inline bool
make(bool *exists)
{
	bool is_new = !*exists;

	*exists = true;
	return is_new;
}

/* For a command that may be repeated. */
static inline bool
set(bool *flag, bool value)
{
	*flag = value;
	return true;
}

static bool is_history_correct;

bool
pacemaker_correct_history(struct why *why)
{
	(void)why;
	return set(&is_history_correct, true);
}

/* Each change of a running database's parameter must follow a correction. */
bool
run(struct run *tool, struct why *why)
{
	line[0] = '\0';
	for (const char *const *word = tool->argv; *word != NULL; word++)
		(void)TEXT_APPEND(line, "%s ", *word);
	CHECK(is_history_correct ||
	      !(has("pcs resource update") || has("-parameter upgrade")));
	is_history_correct = false;
	why_set(why, "the host refuses %.400s", line);
	return simulate(why);
}

bool
password_read(const char *file, enum password_use use,
    char ret_password[PASSWORD_MAX], struct why *why)
{
	(void)file, (void)use, (void)why;
	strcpy(ret_password, "a password");
	return true;
}

#endif
