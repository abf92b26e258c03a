/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan.h"

#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "lib/shell_words.h"

#define PASSWORD "{ od -An -N12 -tx1 /dev/urandom | tr -d ' \\n'; echo Aa@1; }"

void
plan_step_arg(struct plan *plan, const char *format, ...)
{
	struct plan_step *step = &plan->steps[plan->nsteps - 1];
	va_list ap;
	int n;

	if (step->nargs == PLAN_ARGS_MAX) {
		plan->is_cut = true;
		return;
	}
	va_start(ap, format);
	n = vsnprintf(step->args[step->nargs++], PLAN_ARG_MAX, format, ap);
	va_end(ap);
	plan->is_cut |= n < 0 || n >= PLAN_ARG_MAX;
}

void
plan_step_insert(struct plan *plan, const char *after, const char *word)
{
	for (unsigned i = 0; i < plan->nsteps; i++) {
		struct plan_step *step = &plan->steps[i];
		unsigned at = 0;

		while (at < step->nargs && strcmp(step->args[at], after) != 0)
			at++;
		if (at++ == step->nargs)
			continue;
		if (step->nargs == PLAN_ARGS_MAX ||
		    strlen(word) >= PLAN_ARG_MAX) {
			plan->is_cut = true;
			return;
		}
		memmove(&step->args[at + 1], &step->args[at],
		    (step->nargs++ - at) * sizeof(step->args[0]));
		strcpy(step->args[at], word);
	}
}

void
plan_step_quote(
    struct plan *plan, const char *text, char *ret_word, size_t size)
{
	plan->is_cut |= !shell_words_quote(text, ret_word, size);
}

void
plan_note(struct plan *plan, const char *format, ...)
{
	va_list ap;

	if (plan->nnotes == PLAN_NOTES_MAX) {
		plan->is_cut = true;
		return;
	}
	va_start(ap, format);
	vsnprintf(plan->notes[plan->nnotes++].text, WHY_MAX, format, ap);
	va_end(ap);
}

void
plan_step_add(struct plan *plan, const char *args)
{
	while (*args != '\0') {
		size_t n = strcspn(args, " ");

		plan_step_arg(plan, "%.*s", (int)n, args);
		args += n + (args[n] == ' ');
	}
}

void
plan_step_begin(struct plan *plan, const char *args)
{
	if (plan->nsteps < PLAN_STEPS_MAX)
		plan->nsteps++;
	else
		plan->is_cut = true;
	memset(&plan->steps[plan->nsteps - 1], 0,
	    offsetof(struct plan_step, args));
	plan_step_add(plan, args);
}

struct plan_step *
plan_step_last(struct plan *plan)
{
	return &plan->steps[plan->nsteps - 1];
}

void
plan_step_initdb(struct plan *plan, const char *datadir, const char *owner)
{
	char quoted[PLAN_ARG_MAX / 2], user[PLAN_ARG_MAX / 2];

	plan_step_quote(plan, datadir, quoted, sizeof(quoted));
	plan_step_quote(plan, owner, user, sizeof(user));
	plan_step_begin(plan, "");
	plan_step_arg(plan,
	    PASSWORD " | gs_initdb -D %s --nodename=dn -E UTF-8 --locale=C "
		     "-U %s --pwfile=/dev/stdin && echo '" PLAN_STEP_MADE
		     "' >>%s/postgresql.conf",
	    quoted, user, quoted);
	plan_step_last(plan)->is_shell = true;
	plan_step_last(plan)->awaited = "gs_initdb, which can take two minutes";
}

bool
plan_check(const struct plan *plan, struct why *why)
{
	if (plan->is_cut)
		why_set(why,
		    "the commands would be too long or too many (at most %d commands, with %d words of %d bytes): use shorter paths and names, or fewer addresses",
		    PLAN_STEPS_MAX, PLAN_ARGS_MAX, PLAN_ARG_MAX - 1);
	return !plan->is_cut;
}
