/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/shell_words.h"

#include <stdio.h>
#include <string.h>

#include "tests/unit/check.h"

/* Each comes out of a shell as it was. */
static const char *const words[] = { "plain-1.2/3:4", "", "two words", "it's",
	"$HOME", "$(id)", "`id`", "a\"b", "a\\b", "'\"'$x", "a;b&c|d", "*",
	"!!", "#", "~", "a\nb", "\033[2J'\\x\1771", "\xc2\x9b\xc3\xa4", NULL };

static void
a_shell_takes_each_word_as_it_is(void)
{
	for (size_t i = 0; words[i] != NULL; i++) {
		const char *const echo[] = { "printf", "%s", words[i], NULL };
		char text[256], command[512], said[256];
		const char *const bash[] = { "bash", "-c", text, NULL };
		size_t n;
		FILE *shell;

		CHECK(shell_words_join(echo, text, sizeof(text)));
		CHECK(strpbrk(text, "\n\033\177\x9b") == NULL);
		CHECK(shell_words_join(bash, command, sizeof(command)));
		shell = popen(command, "r");
		CHECK(shell != NULL);
		n = fread(said, 1, sizeof(said) - 1, shell);
		said[n] = '\0';
		pclose(shell);
		CHECK_STR(said, words[i]);
	}
}

static void
a_command_of_the_owner_is_easy_to_read(void)
{
	const char *const plain[] = { "gs_guc", "-c", "a=b", NULL };
	const char *const quoted[] = { "gs_guc", "-h", "host all", NULL };
	const char *const both[] = { "gs_guc", "-c", "a='*'", NULL };
	const char *const evil[] = { "gs_guc", "$(id)", NULL };
	char command[256];

	CHECK(shell_words_as("omm", plain, command, sizeof(command)));
	CHECK_STR(command, "su - omm -c 'gs_guc -c a=b'");
	CHECK(shell_words_as("omm", quoted, command, sizeof(command)));
	CHECK_STR(command, "su - omm -c \"gs_guc -h 'host all'\"");
	CHECK(shell_words_as("omm", both, command, sizeof(command)));
	CHECK_STR(command, "su - omm -c \"gs_guc -c \\\"a='*'\\\"\"");
	CHECK(shell_words_as("omm", evil, command, sizeof(command)));
	CHECK_STR(command, "su - omm -c 'gs_guc '\\''$(id)'\\'''");
}

static void
half_a_command_is_none(void)
{
	char word[8];

	CHECK(shell_words_quote("1234567", word, sizeof(word)));
	CHECK(!shell_words_quote("12345678", word, sizeof(word)));
	CHECK_EQ(word[0], '\0');
	CHECK(!shell_words_quote("a b c d", word, sizeof(word)));
}

static void
a_path_is_whole_or_left_out(void)
{
	char path[2 * SHELL_WORDS_PATH_MAX] = "/a b",
		      word[SHELL_WORDS_PATH_MAX];

	shell_words_path(path, word);
	CHECK_STR(word, "'/a b'");
	memset(path, 'a', sizeof(path) - 1);
	path[sizeof(path) - 1] = '\0';
	shell_words_path(path, word);
	CHECK_STR(word, "DIRECTORY");
}

CHECK_CASES(a_path_is_whole_or_left_out, a_shell_takes_each_word_as_it_is,
    a_command_of_the_owner_is_easy_to_read, half_a_command_is_none)
