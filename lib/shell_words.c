/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/shell_words.h"

#include <string.h>

#include "lib/text.h"

static bool
end(struct text_buffer *text)
{
	if (!text->ok && text->size > 0)
		text->text[0] = '\0';
	return text->ok;
}

/* Adds word between two quotes.  A quote inside the word is replaced with
 * "escaped". */
static void
add_between(
    struct text_buffer *text, char quote, const char *escaped, const char *word)
{
	text_buffer_add(text, "%c", quote);
	for (const char *at; (at = strchr(word, quote)) != NULL; word = at + 1)
		text_buffer_add(
		    text, "%.*s%s", (int)(at - word), word, escaped);
	text_buffer_add(text, "%s%c", word, quote);
}

static bool
has_control(const char *word)
{
	while (*word != '\0' && text_control_length(word) == 0)
		word++;
	return *word != '\0';
}

static void
add_escaped(struct text_buffer *text, const char *word)
{
	text_buffer_add(text, "$'");
	while (*word != '\0') {
		size_t n = strchr("'\\", *word) != NULL
			       ? 1
			       : text_control_length(word);

		if (n == 0)
			text_buffer_add(text, "%c", *word++);
		for (; n > 0; n--)
			text_buffer_add(text, "\\%03o", (unsigned char)*word++);
	}
	text_buffer_add(text, "'");
}

static void
add_quoted(struct text_buffer *text, const char *word)
{
	if (text_has_only(word, TEXT_ALNUM "-_=./:,%@+"))
		text_buffer_add(text, "%s", word);
	else if (has_control(word))
		add_escaped(text, word);
	/* Double quotes are easier to read than an escaped single quote. */
	else if (strchr(word, '\'') != NULL && strpbrk(word, "$`\\!") == NULL)
		add_between(text, '"', "\\\"", word);
	else
		add_between(text, '\'', "'\\''", word);
}

bool
shell_words_quote(const char *word, char *ret_word, size_t size)
{
	struct text_buffer text = text_buffer_begin(ret_word, size);

	add_quoted(&text, word);
	return end(&text);
}

void
shell_words_path(const char *path, char ret_word[SHELL_WORDS_PATH_MAX])
{
	if (!shell_words_quote(path, ret_word, SHELL_WORDS_PATH_MAX))
		strcpy(ret_word, "DIRECTORY");
}

bool
shell_words_join(const char *const args[], char *ret_command, size_t size)
{
	struct text_buffer text = text_buffer_begin(ret_command, size);

	for (size_t i = 0; args[i] != NULL; i++) {
		if (i > 0)
			text_buffer_add(&text, " ");
		add_quoted(&text, args[i]);
	}
	return end(&text);
}

bool
shell_words_as(
    const char *owner, const char *const args[], char *ret_command, size_t size)
{
	char command[8192];
	const char *const all[] = { "su", "-", owner, "-c", command, NULL };

	return shell_words_join(args, command, sizeof(command)) &&
	       shell_words_join(all, ret_command, size);
}
