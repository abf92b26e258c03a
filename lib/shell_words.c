/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/shell_words.h"

#include <stdio.h>
#include <string.h>

#include "lib/text.h"

/* A string to which text is appended. */
struct word_buffer {
	char *bytes;
	size_t n, size;
	bool ok;
};

static void
add(struct word_buffer *text, const char *more, size_t n)
{
	text->ok = text->ok && text->n + n < text->size;
	if (!text->ok)
		return;
	memcpy(text->bytes + text->n, more, n);
	text->n += n;
}

static void
add_string(struct word_buffer *text, const char *more)
{
	add(text, more, strlen(more));
}

static bool
end(struct word_buffer *text)
{
	if (text->size > 0)
		text->bytes[text->ok ? text->n : 0] = '\0';
	return text->ok;
}

/* Adds word between two quotes.  A quote inside the word is replaced with
 * "escaped". */
static void
add_between(
    struct word_buffer *text, char quote, const char *escaped, const char *word)
{
	add(text, &quote, 1);
	for (; *word != '\0'; word++)
		if (*word == quote)
			add_string(text, escaped);
		else
			add(text, word, 1);
	add(text, &quote, 1);
}

static bool
has_control(const char *word)
{
	while (*word != '\0' && text_control_length(word) == 0)
		word++;
	return *word != '\0';
}

static void
add_octal(struct word_buffer *text, const char *bytes, size_t n)
{
	char octal[8];

	for (; n > 0; bytes++, n--) {
		snprintf(octal, sizeof(octal), "\\%03o",
		    (unsigned)(unsigned char)*bytes);
		add_string(text, octal);
	}
}

static void
add_escaped(struct word_buffer *text, const char *word)
{
	add_string(text, "$'");
	while (*word != '\0') {
		size_t n = text_control_length(word);

		if (n == 0 && *word != '\'' && *word != '\\') {
			add(text, word++, 1);
			continue;
		}
		n += n == 0;
		add_octal(text, word, n);
		word += n;
	}
	add_string(text, "'");
}

static void
add_quoted(struct word_buffer *text, const char *word)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyz"
				    "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
				    "-_=./:,%@+";

	if (word[0] != '\0' && strspn(word, plain) == strlen(word)) {
		add_string(text, word);
		return;
	}
	if (has_control(word)) {
		add_escaped(text, word);
		return;
	}
	/* Double quotes are easier to read than an escaped single quote. */
	if (strchr(word, '\'') != NULL && strpbrk(word, "$`\\!") == NULL)
		add_between(text, '"', "\\\"", word);
	else
		add_between(text, '\'', "'\\''", word);
}

bool
shell_words_quote(const char *word, char *ret_word, size_t size)
{
	struct word_buffer text = { ret_word, 0, size, true };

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
	struct word_buffer text = { ret_command, 0, size, true };

	for (size_t i = 0; args[i] != NULL; i++) {
		if (i > 0)
			add_string(&text, " ");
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
