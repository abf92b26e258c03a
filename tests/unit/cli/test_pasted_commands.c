/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Every printed command with the user's text in it is pasted into bash, in
 * which each program only prints its arguments.  The text arrives whole, or not
 * at all.
 */
#include <stdio.h>
#include <string.h>

#include "backup/restore/decide_restore.h"
#include "cli/check/check_facts.h"
#include "cli/remote/unfinished.h"
#include "cli/setup/decide_adopt.h"
#include "cli/setup/decide_create.h"
#include "lib/run.h"
#include "tests/unit/check.h"

#define BEGIN "/mine"
#define TEN   "/123456789"
#define FIFTY TEN TEN TEN TEN TEN

static const char *const texts[] = { BEGIN, BEGIN " a,  b", BEGIN "'s \"b\"",
	BEGIN " $HOME `a` $(b) \\ !; c * # d", BEGIN "\ta\nb",
	BEGIN FIFTY FIFTY FIFTY FIFTY TEN TEN TEN TEN "/12345678",
	BEGIN " " FIFTY FIFTY FIFTY FIFTY FIFTY FIFTY FIFTY FIFTY FIFTY };

/* Only the first texts are short enough for every command. */
#define NSHORT 5

static const char *text;
static struct findings findings;

/* Returns how often the text has arrived. */
static unsigned
paste(const char *command)
{
	static const char script[] =
	    "PATH=/nonexistent; command_not_found_handle() { printf '%s\\1' \"$@\"; }\n"
	    "su() { eval \"$4\"; }; eval \"$0\" 2>&-";
	const char *const argv[] = { "bash", "-c", script, command, NULL };
	static struct run shell;
	char *rest = shell.output;
	const char *word;
	unsigned n = 0;

	shell = (struct run){ .argv = argv,
		.deadline = moment_after(moment_now(), 60000) };
	(void)run(&shell, NULL);
	while ((word = strsep(&rest, "\1")) != NULL) {
		const char *at = strstr(word, BEGIN);

		CHECK_LACKS(word, "...");
		if (at == NULL)
			continue;
		CHECK(IS_STRN(at, text, strlen(text)) &&
		      (at[strlen(text)] == '\0' ||
			  IS_STR(at + strlen(text), ".old")));
		n++;
	}
	return n;
}

/* Returns how many remedies have delivered the text. */
static unsigned
paste_remedies(void)
{
	unsigned n = 0;

	for (unsigned i = 0; i < findings.n; i++)
		n += paste(findings.list[i].remedy) > 0;
	return n;
}

/* Pastes the part of a sentence from `first` up to `after`. */
static unsigned
paste_part(char *sentence, const char *first, const char *after)
{
	char *command = strstr(sentence, first), *end;

	if (command == NULL)
		return 0;
	end = after == NULL ? NULL : strstr(command, after);
	if (end != NULL)
		*end = '\0';
	return paste(command);
}

static unsigned
interrupt(const char *command, const char *before)
{
	char operand[1024], line[UNFINISHED_LINE_MAX], stored[1024];
	const char *const argv[] = { "gaussha", command, "--apply", operand };
	struct why what, remedy;
	struct unfinished mark;

	snprintf(operand, sizeof(operand), "%s%s", before, text);
	unfinished_write_line(4, (char *const *)argv, line);
	snprintf(stored, sizeof(stored), "1 2 steps n1 %s", line);
	CHECK(unfinished_parse(stored, &mark));
	unfinished_describe(&mark, &what, &remedy);
	(void)paste_part(what.text, "gaussha ", NULL);
	return paste(remedy.text);
}

static unsigned
interrupted_commands(void)
{
	CHECK_EQ(interrupt("set", "search_path="), 0);
	CHECK_EQ(interrupt("hba", "host all all ::/0 ldap ldapbindpasswd="), 0);
	/* A mark has a single line. */
	return interrupt("restore", "") + (strchr(text, '\n') != NULL);
}

static unsigned
restore(void)
{
	struct restore_facts facts = { .name = "db",
		.directory = text,
		.datadir = "/data/db",
		.obstacle = "it is in the way",
		.has_majority = true,
		.exists = true,
		.is_own = true,
		.is_unpacked = true };
	struct why why;
	unsigned n;

	(void)decide_restore(&facts, &why);
	n = paste_part(why.text, "gaussha copy delete", ", and repeat");
	facts.taken_from = text;
	(void)decide_restore(&facts, &why);
	return n + paste_part(why.text, "gaussha restore", " first");
}

static unsigned
create(void)
{
	static struct create_facts facts;
	const struct create_options options = { { "", "" }, .gateway = "" };
	unsigned n = 0;

	memset(&facts, 0, sizeof(facts));
	strcpy(facts.owner, "omm");
	strcpy(facts.adopt.instance.datadir, text);
	facts.nnodes = 3;
	facts.peers[1].content = CONTENT_UNPROVEN;
	facts.adopt.is_alone = facts.adopt.settings.has_wide_socket = true;
	facts.peers[2].lacks_parent = true;
	facts.directory.rights = RIGHTS_DENIED;
	for (unsigned step = 0; step < 5; step++) {
		if (step == 1)
			strcpy(facts.directory.unmounted, text);
		if (step == 2)
			facts.data = CREATE_DATA_SERVES;
		if (step == 3)
			facts.names_peers = facts.is_local = true;
		if (step == 4)
			strcpy(facts.stranger.datadir, text);
		decide_create(&facts, &options, &findings);
		n += paste_remedies();
	}
	return n;
}

static unsigned
adopt(void)
{
	static struct adopt_facts facts = { .nnodes = 2,
		.state.role = ROLE_PRIMARY,
		.instance.owner = "omm",
		.settings.has_wide_socket = true };
	const struct resource_options options = { "", "" };

	strcpy(facts.instance.datadir, text);
	decide_adopt(&facts, &options, &findings);
	return paste_remedies();
}

static unsigned
check(void)
{
	static struct check_facts facts;
	struct cib_database *of = &facts.cluster.cib.databases[0];
	struct check_database *database = &facts.databases[0];

	if (strlen(text) >= sizeof(of->datadir))
		return 0;
	strcpy(of->datadir, text);
	strcpy(database->owner, "omm");
	strcpy(database->listening_copy, text);
	database->is_fit = database->archives_nowhere = true;
	database->nhosts = database->nstrangers = database->port_now = 1;
	findings.n = 0;
	decide_check_database(&facts, 0, &findings);
	return paste_remedies();
}

static void
a_pasted_command_has_the_whole_text_or_does_not_run(void)
{
	static const struct {
		unsigned (*paste_all)(void);
		unsigned ncommands;
	} sources[] = { { interrupted_commands, 1 }, { restore, 2 },
		{ create, 15 }, { adopt, 4 }, { check, 6 } };

	for (size_t t = 0; t < sizeof(texts) / sizeof(texts[0]); t++)
		for (size_t i = 0; i < sizeof(sources) / sizeof(sources[0]);
		     i++) {
			unsigned n;

			text = texts[t];
			n = sources[i].paste_all();
			if (t < NSHORT)
				CHECK_GE(n, sources[i].ncommands);
		}
}

CHECK_CASES(a_pasted_command_has_the_whole_text_or_does_not_run)
