/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/terminal/formatted_texts.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "cli/cluster/json_table.h"
#include "cli/terminal/catalog_format.h"
#include "lib/fnv1a.h"
#include "lib/json.h"
#include "lib/text.h"
#include "lib/why.h"

#define TEXTS_MAX  4096u
#define LINE_SIZE  ((size_t)512 * 1024)
#define LINE_BEGIN "{\"translations\":"

/* Child processes that have dropped their privileges can write to this memory,
 * so its indexes may be out of range and its texts unterminated. */
static struct {
	atomic_uint nadded;
	_Atomic int64_t keys[TEXTS_MAX]; /* 0: unused */
	char texts[TEXTS_MAX][CATALOG_TEXT_MAX];
} * store;

bool
formatted_texts_open(void)
{
	store = mmap(NULL, sizeof(*store), PROT_READ | PROT_WRITE,
	    MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
	return store != MAP_FAILED;
}

int64_t
formatted_texts_key(const char *english)
{
	return (int64_t)strlen(english) << 32 | fnv1a(english);
}

/*
 * Returns the index of the key in the store, or TEXTS_MAX if it is not there.
 */
static unsigned
place_of(int64_t key)
{
	unsigned i = 0;

	while (i < TEXTS_MAX && store->keys[i] != key)
		i++;
	return i;
}

static const char *
text_at(unsigned i)
{
	static char text[CATALOG_TEXT_MAX];

	snprintf(
	    text, sizeof(text), "%.*s", CATALOG_TEXT_MAX - 1, store->texts[i]);
	return text;
}

void
formatted_texts_add(int64_t key, const char *translation)
{
	unsigned i = place_of(key);

	if (i == TEXTS_MAX)
		i = store->nadded++ % TEXTS_MAX;
	store->keys[i] = 0;
	TEXT_COPY(store->texts[i], translation);
	store->keys[i] = key;
}

const char *
formatted_texts_find(const char *english)
{
	unsigned i = place_of(formatted_texts_key(english));

	return i == TEXTS_MAX ? NULL : text_at(i);
}

void
formatted_texts_print(FILE *out)
{
	/*
	 * The buffer has room for one more text beyond LINE_SIZE, in which JSON
	 * may need six bytes to escape each byte.
	 */
	static char line[LINE_SIZE + (size_t)7 * CATALOG_TEXT_MAX];
	struct json json = json_begin(line, sizeof(line));

	json_open(&json, NULL, '{');
	json_open(&json, "translations", '[');
	for (unsigned age = 1; age <= TEXTS_MAX && json.n < LINE_SIZE; age++) {
		unsigned i = (store->nadded - age) % TEXTS_MAX;

		if (store->keys[i] == 0)
			continue;
		json_open(&json, NULL, '{');
		json_number(&json, "key", store->keys[i]);
		json_text(&json, "text", text_at(i));
		json_close(&json, '}');
	}
	json_close(&json, ']');
	json_close(&json, '}');
	fprintf(out, "\n%s\n", line);
}

struct sent_text {
	const struct sent_text *next;
	int64_t key;
	const char *text;
};

struct sent_texts {
	const struct sent_text *translations;
};

static const struct json_row sent_text_rows[] = {
	JSON_VALUE_ROW(sent_text, key),
	JSON_VALUE_ROW(sent_text, text),
};
static const struct json_table sent_text_table =
    JSON_TABLE(sent_text, sent_text_rows);

static const struct json_row sent_texts_rows[] = {
	JSON_LIST_ROW(sent_texts, translations, sent_text),
};
static const struct json_table sent_texts_table =
    JSON_TABLE(sent_texts, sent_texts_rows);

void
formatted_texts_parse(
    const char *output, void (*take)(int64_t key, const char *translation))
{
	const char *begin = strstr(output, "\n" LINE_BEGIN);
	char *line =
	    begin == NULL ? NULL : strndup(begin + 1, strcspn(begin + 1, "\n"));
	struct json_storage *storage;
	struct sent_texts sent;
	struct why why;

	if (line == NULL)
		return;
	storage = json_table_parse(line, &sent_texts_table, &sent, &why);
	free(line);
	if (storage == NULL)
		return;
	for (const struct sent_text *at = sent.translations; at != NULL;
	     at = at->next)
		take(at->key, at->text);
	json_table_free(storage);
}
