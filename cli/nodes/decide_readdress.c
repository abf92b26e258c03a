/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/decide_readdress.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "lib/text.h"
#include "lib/why.h"

#define BIT(i)      (UINT64_C(1) << (i))
#define TEXT_OF(ip) ip_text(ip, (char[IP_TEXT_MAX]){ "" })

_Static_assert(OPERANDS_OTHER_MAX <= 64, "each pair has a bit");

static bool
parse_part(const char *at, size_t length, struct ip *ret_ip)
{
	char text[IP_TEXT_MAX];

	return text_copy_part(text, sizeof(text), at, length) &&
	       ip_parse(text, ret_ip);
}

/* Returns the index of the pair with this old or new address, or pairs->n. */
static unsigned
find(const struct address_pairs *pairs, const struct ip *ip, bool is_new)
{
	unsigned i = 0;

	while (i < pairs->n && !ip_equal(ip, is_new ? &pairs->pair[i].to
						    : &pairs->pair[i].from))
		i++;
	return i;
}

static int
compare_pairs(const void *a, const void *b)
{
	return strcmp(TEXT_OF(&((const struct address_pair *)a)->from),
	    TEXT_OF(&((const struct address_pair *)b)->from));
}

bool
decide_readdress_pairs(const char *const operands[], unsigned n,
    struct address_pairs *ret_pairs, struct why *why)
{
	for (ret_pairs->n = 0; ret_pairs->n < n; ret_pairs->n++) {
		struct address_pair *pair = &ret_pairs->pair[ret_pairs->n];
		const char *text = operands[ret_pairs->n];
		size_t length = strcspn(text, "=");

		if (text[length] != '=' ||
		    !parse_part(text, length, &pair->from) ||
		    !ip_parse(text + length + 1, &pair->to) ||
		    !ip_is_usable(&pair->from) || !ip_is_usable(&pair->to))
			return why_fail(why,
			    "\"%.200s\" is not OLD=NEW with two IP addresses of hosts",
			    text);
		if (pair->from.family != pair->to.family ||
		    ip_equal(&pair->from, &pair->to))
			return why_fail(why,
			    "%s: the addresses must differ, and both be IPv4 or both IPv6",
			    text);
		if (find(ret_pairs, &pair->from, false) < ret_pairs->n ||
		    find(ret_pairs, &pair->to, true) < ret_pairs->n)
			return why_fail(why,
			    "%s: an earlier pair has the same old or new address",
			    text);
	}
	qsort(ret_pairs->pair, n, sizeof(ret_pairs->pair[0]), compare_pairs);
	return true;
}

/*
 * Returns the next address and moves *rest behind it, or returns NULL. An
 * address is a whole word, or is joined by a colon to a key or a port.
 */
static const char *
next_address(const char **rest, struct ip *ret_ip)
{
	while (**rest != '\0') {
		const char *at = *rest;
		size_t word = strspn(at, TEXT_ALNUM "._-:");
		size_t part = strspn(at, TEXT_ALNUM "._-");

		if (parse_part(at, word, ret_ip) ||
		    parse_part(at, word = part, ret_ip)) {
			*rest += word;
			return at;
		}
		*rest += MAX(part, 1);
	}
	return NULL;
}

void
decide_readdress_mentions(const struct address_pairs *pairs, const char *place,
    const char *text, struct address_survey *survey)
{
	struct ip ip;

	while (next_address(&text, &ip) != NULL) {
		unsigned i = find(pairs, &ip, false);

		if (i == pairs->n)
			continue;
		survey->mentioned |= BIT(i);
		g_string_append_printf(survey->left,
		    _("%s has %s, which becomes %s\n"), place, TEXT_OF(&ip),
		    TEXT_OF(&pairs->pair[i].to));
	}
}

void
decide_readdress_take(const struct address_pairs *pairs, const struct ip *ip,
    struct address_survey *survey)
{
	unsigned i = find(pairs, ip, true);

	if (i < pairs->n)
		survey->taken |= BIT(i);
}

/* A rule for a network stays, because it also admits clients. */
static void
note_network(const struct address_pairs *pairs, const char *place,
    const struct ip *network, unsigned prefix, GString *left)
{
	for (unsigned i = 0; i < pairs->n; i++)
		if (ip_same_network(network, &pairs->pair[i].from, prefix) &&
		    !ip_same_network(network, &pairs->pair[i].to, prefix)) {
			g_string_append_printf(left,
			    _("%s is a rule for the network of %s, but not of %s\n"),
			    place, TEXT_OF(&pairs->pair[i].from),
			    TEXT_OF(&pairs->pair[i].to));
			return;
		}
}

static void
replace_in(const struct address_pairs *pairs, enum address_format format,
    const char *place, const char *line, struct address_survey *survey,
    GString *out)
{
	const char *rest = line, *at;
	struct ip ip;

	while ((at = next_address(&rest, &ip)) != NULL) {
		unsigned from = find(pairs, &ip, false);
		unsigned long prefix = format == ADDRESSES_RULES && *rest == '/'
					   ? strtoul(rest + 1, NULL, 10)
					   : ip_bits(&ip);

		if (prefix < ip_bits(&ip)) {
			note_network(
			    pairs, place, &ip, (unsigned)prefix, survey->left);
			continue;
		}
		if (format == ADDRESSES_COROSYNC ||
		    format == ADDRESSES_SETTINGS)
			decide_readdress_take(pairs, &ip, survey);
		if (from == pairs->n)
			continue;
		survey->replaced |= BIT(from);
		survey->mentioned |= BIT(from);
		g_string_append_len(out, line, at - line);
		g_string_append(out, TEXT_OF(&pairs->pair[from].to));
		line = rest;
	}
	g_string_append(out, line);
}

/* Elsewhere an address may be a name, such as that of a node or a directory. */
static bool
has_hosts(enum address_format format, const char *line)
{
	static const char *const keys[][5] = {
		[ADDRESSES_COROSYNC] = { "ring?_addr", "address",
		    "bindnetaddr" },
		[ADDRESSES_SETTINGS] = { "*replconninfo*", "listen_address*",
		    "*_bind_address" },
		[ADDRESSES_RULES] = { "host*" },
		[ADDRESSES_PCS] = { "addr" },
		[ADDRESSES_LIST] = { "*" },
	};
	char key[64];

	line += strspn(line, " \t\"");
	(void)text_copy_part(
	    key, sizeof(key), line, strspn(line, TEXT_ALNUM "_"));
	return text_matches_any(key, keys[format], FNM_CASEFOLD);
}

char *
decide_readdress_text(const struct address_pairs *pairs,
    enum address_format format, const char *path, const char *text,
    struct address_survey *survey)
{
	GString *out = g_string_new("");
	struct text_line line;

	for (unsigned number = 1; text_next_line(&text, &line); number++) {
		size_t n = strcspn(line.at, "#\n");
		g_autofree char *words = g_strndup(line.at, n);
		g_autofree char *place = g_strdup_printf("%s:%u", path, number);

		if (has_hosts(format, words))
			replace_in(pairs, format, place, words, survey, out);
		else
			g_string_append(out, words);
		if (!has_hosts(format, words) && format == ADDRESSES_SETTINGS)
			decide_readdress_mentions(pairs, place, words, survey);
		g_string_append_len(out, line.at + n, text - line.at - (long)n);
	}
	return g_string_free(out, false);
}

bool
decide_readdress_is_valid(const struct address_pairs *pairs,
    const struct address_survey *survey, struct why *why)
{
	for (unsigned i = 0; i < pairs->n; i++) {
		const struct address_pair *pair = &pairs->pair[i];

		if ((survey->mentioned & BIT(i)) == 0)
			return why_fail(why,
			    "this node's configuration does not have the address %s",
			    TEXT_OF(&pair->from));
		if ((survey->taken & BIT(i)) != 0 &&
		    find(pairs, &pair->to, false) == pairs->n)
			return why_fail(why,
			    "the cluster already uses %s, and no pair replaces it",
			    TEXT_OF(&pair->to));
	}
	return true;
}

bool
decide_readdress_has_former(
    const struct address_pairs *pairs, const struct address_survey *survey)
{
	for (unsigned i = 0; i < pairs->n; i++)
		if ((survey->replaced & BIT(i)) != 0 &&
		    find(pairs, &pairs->pair[i].from, true) == pairs->n)
			return true;
	return false;
}
