/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan.h"

#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "lib/shell_words.h"

#define PASSWORD "{ od -An -N12 -tx1 /dev/urandom | tr -d ' \\n'; echo Aa@1; }"

void
import_step_word(struct import_plan *plan, const char *format, ...)
{
	struct import_step *step = &plan->steps[plan->nsteps - 1];
	va_list ap;
	int n;

	if (step->nwords == IMPORT_WORDS_MAX) {
		plan->is_cut = true;
		return;
	}
	va_start(ap, format);
	n = vsnprintf(step->words[step->nwords++], IMPORT_WORD_MAX, format, ap);
	va_end(ap);
	plan->is_cut |= n < 0 || n >= IMPORT_WORD_MAX;
}

void
import_step_insert(
    struct import_plan *plan, const char *after, const char *word)
{
	for (unsigned i = 0; i < plan->nsteps; i++) {
		struct import_step *step = &plan->steps[i];
		unsigned at = 0;

		while (at < step->nwords && strcmp(step->words[at], after) != 0)
			at++;
		if (at++ == step->nwords)
			continue;
		if (step->nwords == IMPORT_WORDS_MAX ||
		    strlen(word) >= IMPORT_WORD_MAX) {
			plan->is_cut = true;
			return;
		}
		memmove(&step->words[at + 1], &step->words[at],
		    (step->nwords++ - at) * sizeof(step->words[0]));
		strcpy(step->words[at], word);
	}
}

void
import_step_quote(
    struct import_plan *plan, const char *text, char *ret_word, size_t size)
{
	plan->is_cut |= !shell_words_quote(text, ret_word, size);
}

void
import_step_note(struct import_plan *plan, const char *format, ...)
{
	va_list ap;

	if (plan->nnotes == IMPORT_NOTES_MAX) {
		plan->is_cut = true;
		return;
	}
	va_start(ap, format);
	vsnprintf(plan->notes[plan->nnotes++].text, WHY_MAX, format, ap);
	va_end(ap);
}

void
import_step_add(struct import_plan *plan, const char *args)
{
	while (*args != '\0') {
		size_t n = strcspn(args, " ");

		import_step_word(plan, "%.*s", (int)n, args);
		args += n + (args[n] == ' ');
	}
}

void
import_step_begin(struct import_plan *plan, const char *args)
{
	if (plan->nsteps < IMPORT_STEPS_MAX)
		plan->nsteps++;
	else
		plan->is_cut = true;
	memset(&plan->steps[plan->nsteps - 1], 0,
	    offsetof(struct import_step, words));
	import_step_add(plan, args);
}

struct import_step *
import_step_last(struct import_plan *plan)
{
	return &plan->steps[plan->nsteps - 1];
}

void
import_step_initdb(
    struct import_plan *plan, const char *datadir, const char *owner)
{
	char quoted[IMPORT_WORD_MAX / 2], user[IMPORT_WORD_MAX / 2];

	import_step_quote(plan, datadir, quoted, sizeof(quoted));
	import_step_quote(plan, owner, user, sizeof(user));
	import_step_begin(plan, "");
	import_step_word(plan,
	    PASSWORD " | gs_initdb -D %s --nodename=dn -E UTF-8 --locale=C "
		     "-U %s --pwfile=/dev/stdin && echo '" IMPORT_STEP_MADE
		     "' >>%s/postgresql.conf",
	    quoted, user, quoted);
	import_step_last(plan)->is_shell = true;
	import_step_last(plan)->awaited =
	    "gs_initdb, which can take two minutes";
}

bool
import_step_check(const struct import_plan *plan, struct why *why)
{
	if (plan->is_cut)
		why_set(why,
		    "the commands would be too long or too many (at most %d commands, with %d words of %d bytes): use shorter paths and names, or fewer addresses",
		    IMPORT_STEPS_MAX, IMPORT_WORDS_MAX, IMPORT_WORD_MAX - 1);
	return !plan->is_cut;
}
