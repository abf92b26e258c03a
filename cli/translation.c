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
	bool is_quoted;    /* "%-s", for another program's text */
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
	found.is_quoted = strncmp(at, "-s", 2) == 0;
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

/* What a translation does with the arguments, with a bit for each. */
struct uses {
	unsigned printed, quoted;
};

static struct uses
uses_of(const char *translated)
{
	struct uses uses = { 0 };
	unsigned n = 0;

	while (*translated != '\0') {
		struct conversion conversion = conversion_at(translated);
		unsigned i =
		    conversion.position > 0 ? conversion.position - 1 : n;

		if (conversion.length == 0) {
			translated += literal_length(translated);
			continue;
		}
		if (i < ARGUMENTS_MAX && !conversion.is_dropped)
			uses.printed |= 1u << i;
		if (i < ARGUMENTS_MAX && conversion.is_quoted)
			uses.quoted |= 1u << i;
		translated += conversion.length;
		n++;
	}
	return uses;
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
/* A format with fewer letters, such as "%s of %s", is a phrase.  It also fits
 * "out of memory", so it takes plain words only where a name is expected. */
#define SENTENCE_LETTERS 4
/* The cost of a name that contains the end of a clause.  It exceeds the cost of
 * the formats that join clauses, such as "%s: %s". */
#define CROSSING_COST 8
#define LONG_FORMAT   24
/* "ies" and "them" are forms of a plural.  A longer text is never dropped. */
#define DROPPED_MAX 4

struct span {
	uint16_t begin, end;
};

struct reading {
	const struct translation_entry *entry; /* NULL: the span is copied */
	uint16_t cost; /* 2 for a copied letter, and 1 for a format */
	bool has_english, is_known;
	bool is_guess; /* a phrase of plain words */
};

struct search {
	const struct translation_catalog *catalog;
	const char *text;
	size_t length;
	struct reading
	    *readings; /* two for each span: as a clause, and as a name */
	unsigned nsteps;
};

struct argument {
	struct span span;
	bool is_name; /* the format has a word beside it; otherwise a clause */
};

/* The attempt to match one entry against a span. */
struct match {
	const struct translation_entry *entry;
	struct span whole;
	bool is_name; /* the span is such an argument */
	struct uses uses;
	struct argument arguments[ARGUMENTS_MAX], best_arguments[ARGUMENTS_MAX];
	struct reading best;
};

static struct reading read_argument(
    struct search *search, struct argument argument);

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

/* A path, a number or a name such as "n1" is no plain word. */
static bool
is_plain_word(const char *text, struct span span)
{
	bool has_letter = false;

	for (size_t i = span.begin; i < span.end; i++) {
		if (!is_letter(text[i]) && strchr(" -,.:;?", text[i]) == NULL)
			return false;
		has_letter |= is_letter(text[i]);
	}
	return has_letter;
}

static bool
crosses_clauses(const char *text, struct span span)
{
	for (size_t i = span.begin + 1u; i + 1 < span.end; i++)
		if ((text[i] == ':' || text[i] == ';') && text[i + 1] == ' ')
			return true;
	return false;
}

/* Rates a match whose arguments are all known. */
static void
rate(struct search *search, struct match *match, unsigned narguments,
    unsigned nletters)
{
	struct reading reading = { match->entry, 1, .is_known = true };
	bool is_phrase = narguments > 1 && nletters > 0 &&
			 nletters < SENTENCE_LETTERS &&
			 strchr(match->entry->english, '\'') == NULL;
	bool has_own_clause = false;

	for (unsigned i = 0; i < narguments; i++) {
		struct argument argument = match->arguments[i];
		struct span span = argument.span;
		struct reading part;

		if (span.end - span.begin ==
			match->whole.end - match->whole.begin ||
		    reading.cost >= match->best.cost)
			return;
		if ((match->uses.printed & ~match->uses.quoted & 1u << i) == 0)
			continue;
		if (argument.is_name && crosses_clauses(search->text, span)) {
			if (is_phrase)
				return;
			reading.cost += CROSSING_COST;
		}
		part = read_argument(search, argument);
		reading.cost += part.cost;
		reading.has_english |= part.has_english;
		has_own_clause |= !argument.is_name && part.entry != NULL;
		reading.is_guess |=
		    is_phrase &&
		    (part.entry != NULL ? part.is_guess
					: is_plain_word(search->text, span));
	}
	reading.is_guess &= !has_own_clause;
	if (reading.is_guess && !match->is_name)
		return;
	/* The comments of a plan are never foreign. */
	if (reading.has_english && nletters > 0 && nletters < TELLING_LETTERS &&
	    match->entry->english[0] != '#')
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

/* Returns true if a word of the format precedes or follows the conversion at
 * this position, or the run of conversions to which it belongs. */
static bool
is_beside_word(const char *format, const char *at)
{
	const char *before = at, *after = at;

	while (before - format >= 2 && before[-2] == '%')
		before -= 2;
	while (conversion_at(after).length > 0)
		after += conversion_at(after).length;
	return (before - format >= 2 && before[-1] == ' ' &&
		   is_letter(before[-2])) ||
	       (after[0] == ' ' && is_letter(after[1]));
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
	match->arguments[n].is_name =
	    is_beside_word(match->entry->english, format);
	format += next.length;
	for (size_t i = at; ++search->nsteps < STEPS_MAX; i++) {
		match->arguments[n].span =
		    (struct span){ (uint16_t)at, (uint16_t)i };
		if (*format == '\0' ? i == end
		    : *format == '%'
			? can_split(search, match->arguments[n].span, end) ||
			      next.kind != 's' || format[1] == '%'
			: *format == search->text[i])
			match_rest(search, match, format, i, n + 1, nletters);
		if (i == end ||
		    !can_print(next.kind, (match->uses.printed & 1u << n) != 0,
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
	match->uses = uses_of(entry->translated);
	match_rest(search, match, entry->english, match->whole.begin, 0, 0);
}

/* The long formats are tried first, because a good reading ends the attempts
 * with short ones early.  Those fit a long sentence in very many ways. */
static void
match_entries(struct search *search, bool are_long, struct match *match)
{
	const struct span span = match->whole;

	for (size_t i = 0; i < search->catalog->n; i++) {
		const struct translation_entry *entry =
		    &search->catalog->entries[i];

		if ((strnlen(entry->english, LONG_FORMAT) == LONG_FORMAT) ==
			are_long &&
		    may_match(entry->english, search->text + span.begin,
			(size_t)(span.end - span.begin)))
			match_entry(search, entry, match);
	}
}

static struct reading
read_argument(struct search *search, struct argument argument)
{
	const struct span span = argument.span;
	size_t place = span.begin * (search->length + 1) + span.end;
	struct reading *known = &search->readings[2 * place + argument.is_name];
	const struct translation_catalog *catalog = search->catalog;
	struct match match = { .whole = span, .is_name = argument.is_name };

	if (known->is_known)
		return *known;
	match.best = read_as_copy(search->text, span);
	if (match.best.cost > 0 && search->nsteps < STEPS_MAX) {
		search->nsteps += (unsigned)catalog->n / 8;
		match_entries(search, true, &match);
		match_entries(search, false, &match);
	}
	*known = match.best;
	return *known;
}

static bool write_argument(struct search *search, struct argument argument,
    bool is_quoted, char *text, size_t size);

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
			!write_argument(search, match->best_arguments[i],
			    next.is_quoted, text, size)))
			return false;
		format += next.length;
		n++;
	}
	return true;
}

static bool
write_argument(struct search *search, struct argument argument, bool is_quoted,
    char *text, size_t size)
{
	const struct translation_entry *entry =
	    is_quoted ? NULL : read_argument(search, argument).entry;
	struct span span = argument.span;
	struct match match = { .whole = span,
		.is_name = argument.is_name,
		.best.cost = UINT16_MAX };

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
	struct argument whole = { { 0, (uint16_t)search.length }, false };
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
		    calloc(2 * (search.length + 1) * (search.length + 1),
			sizeof(struct reading));
	if (search.readings == NULL)
		return TRANSLATION_NONE;
	reading = read_argument(&search, whole);
	if (reading.entry != NULL &&
	    write_argument(&search, whole, false, ret_text, size))
		extent = reading.has_english ? TRANSLATION_PARTLY
					     : TRANSLATION_WHOLE;
	free(search.readings);
	return extent;
}
