/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_script.h"

#include <string.h>

#include "cli/setup/import_mapping.h"
#include "cli/setup/import_step.h"
#include "cli/setup/local_access.h"
#include "cli/table.h"
#include "lib/shell_words.h"

bool
import_script_line(
    const struct import_step *step, char ret_line[IMPORT_COMMAND_MAX])
{
	const char *args[IMPORT_WORDS_MAX + 1] = { NULL };

	for (unsigned w = 0; w < step->nwords; w++)
		args[w] = step->words[w];
	if (!step->is_shell)
		return shell_words_join(args, ret_line, IMPORT_COMMAND_MAX);
	strcpy(ret_line, step->words[0]);
	return true;
}

static void
print_word(const char *text, FILE *out)
{
	/* The longest text is the list of gateways, which needs no escapes. */
	char word[IMPORT_WORD_MAX * 4 + 3];

	(void)shell_words_quote(text, word, sizeof(word));
	fputs(word, out);
}

static void
print_command(const struct import_step *step, FILE *out)
{
	if (step->is_shell) {
		fprintf(out, "%s\n", step->words[0]);
		return;
	}
	for (unsigned w = 0; w < step->nwords; w++) {
		if (w > 0)
			fputc(' ', out);
		print_word(step->words[w], out);
	}
	fputc('\n', out);
}

static void
print_as(const struct import_step *step, FILE *out)
{
	static char line[IMPORT_COMMAND_MAX], command[IMPORT_COMMAND_MAX];
	const char *const as[] = { "su", "-", step->user, "-c", line, NULL };

	(void)import_script_line(step, line);
	(void)shell_words_join(as, command, sizeof(command));
	fputs(command, out);
	if (step->input != NULL) {
		(void)shell_words_quote(step->input, command, sizeof(command));
		fprintf(out, " <%s", command);
	}
	fputc('\n', out);
}

void
import_script_print_steps(
    const struct import_plan *plan, unsigned from, unsigned to, FILE *out)
{
	struct why why;

	if (!import_step_check(plan, &why)) {
		fprintf(out, "# Not printed: %s.\n", why.text);
		return;
	}
	for (unsigned i = from; i < to; i++) {
		const struct import_step *step = &plan->steps[i];

		if (step->why != NULL)
			fprintf(out, "# %s\n", step->why);
		if (step->user != NULL)
			print_as(step, out);
		else
			print_command(step, out);
		if (step->await == IMPORT_AWAIT_PRIMARY)
			fputs("# wait until \"gaussha status\" shows the "
			      "primary\n",
			    out);
		if (step->await == IMPORT_AWAIT_STANDBYS)
			fputs("# wait until \"gaussha status\" shows every "
			      "standby as Normal\n",
			    out);
	}
}

void
import_script_print_notes(const struct import_plan *plan, FILE *out)
{
	for (unsigned i = 0; i < plan->nnotes; i++)
		table_say_format(out, "# Note: %s.", plan->notes[i].text);
}

void
import_script_print_access(const struct import_plan *plan, FILE *out)
{
	const char *name = plan->database[0] != '\0' ? plan->database : "db";

	fprintf(out,
	    "# Only the nodes can open new connections to the replication port, because openGauss\n"
	    "# does not always ask for a password there. To admit subscribers or backup hosts:\n"
	    "#     pcs resource update %s replication_access=\"nodes ADDRESS...\"\n"
	    "# Without enable_thread_pool=on the clients' port has the same risk: see gaussha check.\n",
	    name);
	local_access_print(plan, name, out);
}

/* These steps are left to the administrator: gaussha cannot create the
 * metadatabase's tables or store its password. */
void
import_script_print_rest(const struct import_plan *plan, FILE *out)
{
	import_script_print_access(plan, out);
	if (plan->gateways[0] != '\0') {
		fputs(
		    "# The gateway as quorum device, on every node whose corosync.conf does not have it\n# yet:\n"
		    "#     gaussha quorum enable --gateway ",
		    out);
		print_word(plan->gateways + strspn(plan->gateways, " "), out);
		fputc('\n', out);
	}
	if (plan->keeps_other_timers)
		fprintf(out,
		    "# The cluster keeps its timers. To wait as long as MogHA did, once the database serves:\n"
		    "#     gaussha tolerate %u --apply\n",
		    plan->tolerance_s);
	if (plan->has_metadatabase)
		fputs(
		    "# The metadatabase needs the tables gaussha_history and gaussha_fencings,\n# doc/metadatabase.md, and its password in .pgpass of the data directory's owner,\n"
		    "# on every node.\n",
		    out);
}

/* Prints each setting and what replaces it, without passwords. */
static void
print_settings(const struct node_conf *conf, FILE *out)
{
	for (unsigned i = 0; i < conf->n; i++) {
		const struct node_conf_entry *entry = &conf->list[i];

		table_say_format(out, "# [%s] %s = %s: %s", entry->section,
		    entry->name,
		    strstr(entry->name, "password") != NULL ? "..."
							    : entry->value,
		    import_mapping_of(entry->section, entry->name));
	}
}

static void
print_quorum(const char *text, FILE *out)
{
	fputs(
	    "# In /etc/corosync/corosync.conf of every node, replace the section quorum with:\n",
	    out);
	while (*text != '\0') {
		size_t n = strcspn(text, "\n");

		table_say_format(out, "#     %.*s", (int)n, text);
		text += n + (text[n] == '\n');
	}
}

void
import_script_print(
    const struct import_plan *plan, const struct node_conf *conf, FILE *out)
{
	fputs("# What replaces each setting:\n", out);
	print_settings(conf, out);
	fputc('\n', out);
	import_script_print_notes(plan, out);
	fputs("# By hand, if there is no cluster yet:\n", out);
	import_script_print_steps(plan, 0, plan->nfirst, out);
	if (plan->quorum[0] != '\0')
		print_quorum(plan->quorum, out);
	fputs(
	    "pcs cluster start --all\n"
	    "pcs stonith create fence fence_gaussha\n\n"
	    "# Then, with MogHA stopped and disabled on every node; gaussha import --apply does this:\n",
	    out);
	import_script_print_steps(plan, plan->nfirst, plan->nsteps, out);
	import_script_print_rest(plan, out);
	fputs("\n# Finally, on one node:\ngaussha check\n", out);
}
