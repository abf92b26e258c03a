/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/translation.h"

#include <ctype.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "lib/text.h"

#define MO_MAGIC 0x950412deu

/* The header of a file of msgfmt, in the byte order of the build's host. */
struct mo_header {
	uint32_t magic, revision, n, english_table, translated_table;
};

/* Returns NULL unless the string and its NUL are inside the file. */
static const char *
mo_string(const char *bytes, size_t size, uint32_t table, uint32_t i)
{
	struct {
		uint32_t length, offset;
	} place;
	uint64_t at = table + (uint64_t)i * sizeof(place);

	if (at + sizeof(place) > size)
		return NULL;
	memcpy(&place, bytes + at, sizeof(place));
	at = (uint64_t)place.offset + place.length;
	return at < size && bytes[at] == '\0' ? bytes + place.offset : NULL;
}

bool
translation_parse(
    const char *bytes, size_t size, struct translation_catalog *ret_catalog)
{
	struct translation_entry *entries;
	struct mo_header header;

	if (size < sizeof(header))
		return false;
	memcpy(&header, bytes, sizeof(header));
	if (header.magic != MO_MAGIC || header.n == 0 || header.n > size / 8)
		return false;
	entries = calloc(header.n, sizeof(*entries));
	if (entries == NULL)
		return false;
	for (uint32_t i = 0; i < header.n; i++) {
		entries[i].english =
		    mo_string(bytes, size, header.english_table, i);
		entries[i].translated =
		    mo_string(bytes, size, header.translated_table, i);
		if (entries[i].english == NULL ||
		    entries[i].translated == NULL) {
			free(entries);
			return false;
		}
	}
	*ret_catalog = (struct translation_catalog){ header.n, entries };
	return true;
}

/*
 * Formats.
 */

#define ARGUMENTS_MAX 16

struct conversion {
	size_t length;     /* in the format; 0 if there is no conversion */
	unsigned position; /* 2 for "%2$s", otherwise 0 */
	char kind;         /* 's', 'd' and so on */
	bool is_dropped;   /* "%.0s", for an English plural */
};

static struct conversion
conversion_at(const char *format)
{
	struct conversion found = { 0 };
	const char *at = format + 1;
	size_t ndigits;

	if (format[0] != '%')
		return found;
	ndigits = strspn(at, "0123456789");
	if (ndigits > 0 && ndigits <= 2 && at[ndigits] == '$') {
		found.position = (unsigned)strtoul(at, NULL, 10);
		at += ndigits + 1;
	}
	found.is_dropped = strncmp(at, ".0s", 3) == 0;
	at += strspn(at, "-+#.0123456789");
	at += strspn(at, "hlzj");
	if (*at != '\0' && strchr("cdfgiosuxX", *at) != NULL) {
		found.kind = *at;
		found.length = (size_t)(at + 1 - format);
	}
	return found;
}

/* The number of bytes of the format that print one literal byte. */
static size_t
literal_length(const char *format)
{
	return format[0] == '%' && format[1] == '%' ? 2 : 1;
}

/* Returns a bit for each argument that the translation prints. */
static unsigned
printed_arguments(const char *translated)
{
	unsigned printed = 0, n = 0;

	while (*translated != '\0') {
		struct conversion conversion = conversion_at(translated);
		unsigned i =
		    conversion.position > 0 ? conversion.position - 1 : n;

		if (conversion.length == 0) {
			translated += literal_length(translated);
			continue;
		}
		if (i < ARGUMENTS_MAX && !conversion.is_dropped)
			printed |= 1u << i;
		translated += conversion.length;
		n++;
	}
	return printed;
}

/*
 * The search for the reading of a sentence that leaves the least English.
 */

#define SENTENCE_MAX 1024
/* Bounds the time for a sentence with very many readings. */
#define STEPS_MAX 2000000
/* A format with fewer letters, such as "%s or %s", could match a foreign
 * sentence by chance.  So its arguments must contain no English sentence. */
#define TELLING_LETTERS 12
/* "ies" and "them" are forms of a plural.  A longer text is never dropped. */
#define DROPPED_MAX 4

struct span {
	uint16_t begin, end;
};

struct reading {
	const struct translation_entry *entry; /* NULL: the span is copied */
	uint16_t cost; /* 2 for a copied letter, and 1 for a format */
	bool has_english, is_known;
};

struct search {
	const struct translation_catalog *catalog;
	const char *text;
	size_t length;
	struct reading *readings; /* one for each span */
	unsigned nsteps;
};

/* The attempt to match one entry against a span. */
struct match {
	const struct translation_entry *entry;
	struct span whole;
	unsigned printed;
	struct span arguments[ARGUMENTS_MAX], best_arguments[ARGUMENTS_MAX];
	struct reading best;
};

static struct reading read_span(struct search *search, struct span span);

static bool
is_letter(char c)
{
	return isalpha((unsigned char)c) != 0;
}

/* Two words of letters in a row count as English. */
static struct reading
read_as_copy(const char *text, struct span span)
{
	struct reading reading = { .is_known = true };
	size_t nletters = 0;

	for (size_t i = span.begin; i < span.end; i++) {
		if (nletters > 0 && text[i] == ' ' && i + 2 < span.end &&
		    is_letter(text[i + 1]) &&
		    !isdigit((unsigned char)text[i + 2]))
			reading.has_english = true;
		nletters = is_letter(text[i]) ? nletters + 1 : 0;
		if (nletters > 0)
			reading.cost += 2;
	}
	return reading;
}

/* Rates a match whose arguments are all known. */
static void
rate(struct search *search, struct match *match, unsigned narguments,
    unsigned nletters)
{
	struct reading reading = { match->entry, 1, false, true };

	for (unsigned i = 0; i < narguments; i++) {
		struct span span = match->arguments[i];
		struct reading part;

		if (span.end - span.begin ==
		    match->whole.end - match->whole.begin)
			return;
		if ((match->printed & 1u << i) == 0)
			continue;
		part = read_span(search, span);
		reading.cost += part.cost;
		reading.has_english |= part.has_english;
	}
	if (reading.has_english && nletters > 0 && nletters < TELLING_LETTERS)
		return;
	if (reading.cost < match->best.cost) {
		match->best = reading;
		memcpy(match->best_arguments, match->arguments,
		    sizeof(match->arguments));
	}
}

/* Returns true if a conversion of this kind can print the byte. */
static bool
can_print(char kind, bool is_printed, char c, size_t nbefore)
{
	if (!is_printed)
		return islower((unsigned char)c) && nbefore < DROPPED_MAX;
	if (kind == 's' || kind == 'c')
		return true;
	if (kind == 'x' || kind == 'X')
		return isxdigit((unsigned char)c) != 0;
	return isdigit((unsigned char)c) || (c == '-' && nbefore == 0) ||
	       (c == '.' && (kind == 'f' || kind == 'g'));
}

/* Two adjacent conversions are not split within a word. */
static bool
can_split(const struct search *search, struct span argument, size_t end)
{
	const char *at = search->text + argument.end;

	return argument.begin == argument.end || argument.end == end ||
	       strchr(" ,;:.()", at[0]) != NULL || at[-1] == ' ';
}

/* Matches the rest of a format against the text from position at. */
static void
match_rest(struct search *search, struct match *match, const char *format,
    size_t at, unsigned n, unsigned nletters)
{
	const size_t end = match->whole.end;
	struct conversion next = { 0 };

	while (*format != '\0' && (next = conversion_at(format)).length == 0) {
		if (at == end || search->text[at++] != *format)
			return;
		nletters += is_letter(*format);
		format += literal_length(format);
	}
	if (*format == '\0' && at == end)
		rate(search, match, n, nletters);
	if (*format == '\0' || n == ARGUMENTS_MAX)
		return;
	format += next.length;
	for (size_t i = at; ++search->nsteps < STEPS_MAX; i++) {
		match->arguments[n] =
		    (struct span){ (uint16_t)at, (uint16_t)i };
		if (*format == '\0' ? i == end
		    : *format == '%'
			? can_split(search, match->arguments[n], end) ||
			      next.kind != 's' || format[1] == '%'
			: *format == search->text[i])
			match_rest(search, match, format, i, n + 1, nletters);
		if (i == end ||
		    !can_print(next.kind, (match->printed & 1u << n) != 0,
			search->text[i], i - at))
			return;
	}
}

/* Returns false for most formats that cannot match, at little cost. */
static bool
may_match(const char *format, const char *text, size_t length)
{
	const char *at = format;

	/* A single word might be the name of a node or a database. */
	if (strpbrk(format, " %") == NULL ||
	    (*format != '%' && *format != *text))
		return false;
	while (*at != '\0') {
		size_t n = strcspn(at, "%");

		if (n > 0 && memmem(text, length, at, n) == NULL)
			return false;
		at += n;
		n = conversion_at(at).length;
		if (*at != '\0')
			at += n > 0 ? n : literal_length(at);
	}
	return true;
}

static void
match_entry(struct search *search, const struct translation_entry *entry,
    struct match *match)
{
	match->entry = entry;
	match->printed = printed_arguments(entry->translated);
	match_rest(search, match, entry->english, match->whole.begin, 0, 0);
}

static struct reading
read_span(struct search *search, struct span span)
{
	struct reading *known =
	    &search->readings[span.begin * (search->length + 1) + span.end];
	const struct translation_catalog *catalog = search->catalog;
	struct match match = { .whole = span };

	if (known->is_known)
		return *known;
	match.best = read_as_copy(search->text, span);
	if (match.best.cost > 0 && search->nsteps < STEPS_MAX) {
		search->nsteps += (unsigned)catalog->n / 8;
		for (size_t i = 0; i < catalog->n; i++)
			if (may_match(catalog->entries[i].english,
				search->text + span.begin,
				(size_t)(span.end - span.begin)))
				match_entry(
				    search, &catalog->entries[i], &match);
	}
	*known = match.best;
	return *known;
}

static bool write_span(
    struct search *search, struct span span, char *text, size_t size);

static bool
write_match(
    struct search *search, const struct match *match, char *text, size_t size)
{
	const char *format = match->entry->translated;

	for (unsigned n = 0; *format != '\0';) {
		struct conversion next = conversion_at(format);
		unsigned i = next.position > 0 ? next.position - 1 : n;

		if (next.length == 0) {
			if (!text_append(text, size, "%c", *format))
				return false;
			format += literal_length(format);
			continue;
		}
		if (i >= ARGUMENTS_MAX ||
		    (!next.is_dropped &&
			!write_span(
			    search, match->best_arguments[i], text, size)))
			return false;
		format += next.length;
		n++;
	}
	return true;
}

static bool
write_span(struct search *search, struct span span, char *text, size_t size)
{
	const struct translation_entry *entry = read_span(search, span).entry;
	struct match match = { .whole = span, .best.cost = UINT16_MAX };

	if (entry == NULL)
		return text_append(text, size, "%.*s", span.end - span.begin,
		    search->text + span.begin);
	match_entry(search, entry, &match);
	return match.best.entry != NULL &&
	       write_match(search, &match, text, size);
}

enum translation_extent
translation_make(const struct translation_catalog *catalog, const char *english,
    char *ret_text, size_t size)
{
	struct search search = { catalog, english, strlen(english), NULL, 0 };
	struct span whole = { 0, (uint16_t)search.length };
	enum translation_extent extent = TRANSLATION_NONE;
	struct reading reading;

	ret_text[0] = '\0';
	/* The entry for "" is the catalog's header. */
	if (search.length == 0)
		return TRANSLATION_NONE;
	for (size_t i = 0; strchr(english, '%') == NULL && i < catalog->n; i++)
		if (strcmp(catalog->entries[i].english, english) == 0 &&
		    strlen(catalog->entries[i].translated) < size) {
			strcpy(ret_text, catalog->entries[i].translated);
			return TRANSLATION_WHOLE;
		}
	if (search.length <= SENTENCE_MAX)
		search.readings =
		    calloc((search.length + 1) * (search.length + 1),
			sizeof(struct reading));
	if (search.readings == NULL)
		return TRANSLATION_NONE;
	reading = read_span(&search, whole);
	if (reading.entry != NULL && write_span(&search, whole, ret_text, size))
		extent = reading.has_english ? TRANSLATION_PARTLY
					     : TRANSLATION_WHOLE;
	free(search.readings);
	return extent;
}
