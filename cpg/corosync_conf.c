/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/corosync_conf.h"

#include <stdio.h>
#include <string.h>

#include "cpg/decide_device_votes.h"
#include "fencing/tolerance.h"
#include "lib/byte_order_mark.h"
#include "lib/text.h"
#include "lib/why.h"

/* Since 3.1.8 Corosync also skips the no-break space of Latin-1. */
#define BLANKS    " \t\r\n\xa0"
#define PATH_SIZE 256
#define DEPTH_MAX 8
#define LINKS_MAX 8
/* The size of a section's path with the index of a node or interface. */
#define PREFIX_SIZE (PATH_SIZE + 16)

#define NODE        "nodelist.node."
#define INTERFACE   "totem.interface."
#define GATEWAY     "quorum.device." CONFIG_MODEL "."
#define SINGLE_LINE "            single: yes\n"

enum line_kind { LINE_OTHER, LINE_OPENS, LINE_CLOSES, LINE_SETS, LINE_INVALID };

/* One parsed line. */
struct corosync_line {
	const char *text;
	size_t length; /* including the newline */
	enum line_kind kind;
	const char *name; /* of the opened section, or the key */
	size_t nname;
	const char *value;
	size_t nvalue;
};

/* Reads a text line by line; path names the open sections. */
struct corosync_reader {
	const char *at;
	char path[PATH_SIZE]; /* for example "quorum.device." */
	/*
	 * For each open section, the length that `path` had before it was
	 * opened.
	 */
	size_t depths[DEPTH_MAX];
	unsigned depth;
	bool is_valid;
	struct corosync_line line; /* the last one; `path` is as before it */
};

/* Returns the length of a text without these characters at its end. */
static size_t
trim(const char *from, size_t n, const char *characters)
{
	while (n > 0 && strchr(characters, from[n - 1]) != NULL)
		n--;
	return n;
}

static const char *
skip_blanks(const char *at, const char *end)
{
	while (at < end && strchr(BLANKS, *at) != NULL)
		at++;
	return at;
}

/*
 * Parses "name {", "key: value", "}" or "# comment".  As in Corosync, a brace
 * takes precedence over a colon, "name: {" opens the section "name", and a
 * comment must have a line of its own.
 *
 * Corosync also refuses lines of more than 510 bytes and stray carriage
 * returns.  They are accepted here, because their meaning is clear and
 * "corosync -t" reports them.
 */
static void
parse_line(struct corosync_line *line)
{
	const char *end = line->text + trim(line->text, line->length, BLANKS);
	const char *text = skip_blanks(line->text, end);
	size_t n = (size_t)(end - text);
	const char *brace = memchr(text, '{', n);
	const char *separator = brace != NULL ? brace : memchr(text, ':', n);

	line->kind = LINE_OTHER;
	if (n == 0 || text[0] == '#')
		return;
	if (separator == NULL) {
		line->kind =
		    n == 1 && text[0] == '}' ? LINE_CLOSES : LINE_INVALID;
		return;
	}
	line->name = text;
	line->nname = trim(text, (size_t)(separator - text), BLANKS ":");
	line->value = skip_blanks(separator + 1, end);
	line->nvalue = (size_t)(end - line->value);
	if (line->nname == 0 || (brace != NULL && line->nvalue > 0))
		line->kind = LINE_INVALID;
	else
		line->kind = brace != NULL ? LINE_OPENS : LINE_SETS;
}

/* Updates the path if the line opens or closes a section. */
static void
track_section(struct corosync_reader *reader)
{
	const struct corosync_line *line = &reader->line;
	size_t n = strlen(reader->path);

	if (line->kind == LINE_OPENS) {
		if (reader->depth == DEPTH_MAX ||
		    n + line->nname + 2 > sizeof(reader->path)) {
			reader->is_valid = false;
			return;
		}
		reader->depths[reader->depth++] = n;
		memcpy(reader->path + n, line->name, line->nname);
		strcpy(reader->path + n + line->nname, ".");
	} else if (line->kind == LINE_CLOSES) {
		if (reader->depth == 0) {
			reader->is_valid = false;
			return;
		}
		reader->path[reader->depths[--reader->depth]] = '\0';
	} else if (line->kind == LINE_INVALID) {
		reader->is_valid = false;
	}
}

/* Reads the next line. The path does not include a section that this line
 * opens, but one that it closes. */
static bool
next_line(struct corosync_reader *reader)
{
	struct text_line next;

	track_section(reader);
	reader->line.kind = LINE_OTHER;
	if (!text_next_line(&reader->at, &next))
		return false;
	reader->line = (struct corosync_line){ .text = next.at,
		.length = next.length + next.has_newline };
	parse_line(&reader->line);
	return true;
}

static struct corosync_reader
reader_for(const char *text)
{
	return (struct corosync_reader){ .at = text, .is_valid = true };
}

/* True if the line is of this kind, and names the key or section at path. */
static bool
is_at(
    const struct corosync_reader *reader, enum line_kind kind, const char *path)
{
	const struct corosync_line *line = &reader->line;
	const char *name = text_behind(path, reader->path);

	return line->kind == kind && name != NULL &&
	       strlen(name) == line->nname &&
	       memcmp(name, line->name, line->nname) == 0;
}

/* Writes the open sections with the index of a node or interface, as in
 * "nodelist.node.0.". */
static void
format_prefix(const struct corosync_reader *reader, unsigned nnodes,
    unsigned ninterfaces, char ret_prefix[PREFIX_SIZE])
{
	const char *path = reader->path;

	if (text_starts(path, NODE))
		snprintf(ret_prefix, PREFIX_SIZE, NODE "%u.%s", nnodes,
		    path + strlen(NODE));
	else if (text_starts(path, INTERFACE))
		snprintf(ret_prefix, PREFIX_SIZE, INTERFACE "%u.%s",
		    ninterfaces, path + strlen(INTERFACE));
	else
		snprintf(ret_prefix, PREFIX_SIZE, "%s", path);
}

static bool
closes(const struct corosync_reader *reader, const char *path)
{
	return reader->line.kind == LINE_CLOSES &&
	       strcmp(reader->path, path) == 0;
}

bool
corosync_conf_parse(const char *text,
    void (*add)(void *context, const struct corosync_conf_entry *entry),
    void *context)
{
	struct corosync_reader reader = reader_for(text);
	unsigned nnodes = 0, ninterfaces = 0;
	char prefix[PREFIX_SIZE];

	while (next_line(&reader) && reader.is_valid) {
		const struct corosync_conf_entry entry = { prefix,
			reader.line.name, reader.line.value, reader.line.nname,
			reader.line.nvalue };

		nnodes += closes(&reader, NODE);
		ninterfaces += closes(&reader, INTERFACE);
		if (reader.line.kind != LINE_SETS)
			continue;
		format_prefix(&reader, nnodes, ninterfaces, prefix);
		add(context, &entry);
	}
	return reader.is_valid && reader.depth == 0;
}

bool
corosync_conf_get(
    const char *text, const char *path, char *ret_value, size_t size)
{
	struct corosync_reader reader = reader_for(text);
	struct corosync_line last = { .value = NULL };

	while (next_line(&reader))
		if (is_at(&reader, LINE_SETS, path))
			last = reader.line;
	return last.value != NULL && last.nvalue < size &&
	       text_copy_part(ret_value, size, last.value, last.nvalue);
}

static bool
has_value(const char *text, const char *path, const char *wanted)
{
	char value[64];

	return corosync_conf_get(text, path, value, sizeof(value)) &&
	       strcmp(value, wanted) == 0;
}

static unsigned
count_sections(const char *text, const char *path)
{
	struct corosync_reader reader = reader_for(text);
	unsigned n = 0;

	while (next_line(&reader))
		n += is_at(&reader, LINE_OPENS, path);
	return n;
}

unsigned
corosync_conf_count_nodes(const char *text)
{
	return count_sections(text, "nodelist.node");
}

static bool
check_syntax(const char *text, struct why *why)
{
	struct corosync_reader reader = reader_for(text);
	unsigned number = 0, nsections;

	if (byte_order_mark_begins(text))
		return why_fail(why,
		    "corosync.conf begins with a byte-order mark, which "
		    "corosync takes for a part of the first word: save it as "
		    "UTF-8 without one");
	while (next_line(&reader) && reader.is_valid)
		number++;
	if (!reader.is_valid)
		return why_fail(
		    why, "line %u of corosync.conf is not understood", number);
	if (reader.depth != 0)
		return why_fail(why, "a section of corosync.conf does not end");
	nsections = count_sections(text, "quorum");
	if (nsections == 0)
		why_set(why,
		    "corosync.conf has no section quorum: add \"quorum {\", a "
		    "line with \"provider: corosync_votequorum\", and \"}\"; "
		    "then stop and start the cluster");
	else if (nsections > 1)
		why_set(why,
		    "corosync.conf has %u sections quorum: make one of them",
		    nsections);
	return nsections == 1;
}

/*
 * Returns false if an option gives quorum to less than a majority of the nodes,
 * or if there is a quorum device of another model.
 */
static bool
check_no_conflict(const char *text, struct why *why)
{
	static const char *const options[] = { "last_man_standing",
		"auto_tie_breaker", "allow_downscale" };
	char path[64], value[64];

	for (unsigned i = 0; i < sizeof(options) / sizeof(options[0]); i++) {
		TEXT_FORMAT(path, "quorum.%s", options[i]);
		if (!corosync_conf_get(text, path, value, sizeof(value)) ||
		    strcmp(value, "0") == 0)
			continue;
		return why_fail(why,
		    "corosync.conf has quorum.%s, which lets less than a "
		    "majority act: remove it first",
		    options[i]);
	}
	if (!corosync_conf_get(
		text, "quorum.device.model", value, sizeof(value)) ||
	    strcmp(value, CONFIG_MODEL) == 0)
		return true;
	return why_fail(why,
	    "corosync.conf has a quorum device of the model %s: remove it "
	    "first (pcs quorum device remove)",
	    value);
}

static bool
has_word(const char *list, const char *word, size_t n)
{
	while (n > 0 && *list != '\0') {
		size_t length = strcspn(list, " ,\t");

		if (length == n && memcmp(list, word, n) == 0)
			return true;
		list += length + (list[length] != '\0');
	}
	return false;
}

/*
 * Returns false if a node does not have exactly one vote, which the calculation
 * of the quorum device's votes assumes. Also returns false if a gateway's
 * address belongs to a node.
 */
static bool
check_nodes(const char *text, const char *gateways, struct why *why)
{
	struct corosync_reader reader = reader_for(text);

	while (next_line(&reader)) {
		int n = (int)reader.line.nvalue;

		if (reader.line.kind != LINE_SETS ||
		    strcmp(reader.path, NODE) != 0)
			continue;
		if (is_at(&reader, LINE_SETS, "nodelist.node.quorum_votes") &&
		    (n != 1 || reader.line.value[0] != '1'))
			return why_fail(why,
			    "corosync.conf gives a node %.*s votes "
			    "(quorum_votes), and the quorum device is for "
			    "nodes with one each: remove that line first",
			    n, reader.line.value);
		if (reader.line.nname > 5 &&
		    strncmp(reader.line.name, "ring", 4) == 0 &&
		    has_word(gateways, reader.line.value, reader.line.nvalue))
			return why_fail(why,
			    "%.*s is the address of a node, and no gateway", n,
			    reader.line.value);
	}
	return true;
}

static void
copy_line(const struct corosync_reader *reader, struct text_buffer *out)
{
	text_buffer_add(
	    out, "%.*s", (int)reader->line.length, reader->line.text);
}

static bool
finish_text(const struct text_buffer *out, struct why *why)
{
	return out->ok || why_fail(why, "corosync.conf becomes too long");
}

static void
put_device(struct text_buffer *out, const struct corosync_conf_device *device,
    unsigned nnodes)
{
	text_buffer_add(out,
	    "    wait_for_all: 0\n"
	    "    device {\n"
	    "        model: " CONFIG_MODEL "\n"
	    "        votes: %u\n"
	    "        timeout: %u\n"
	    "        sync_timeout: %u\n"
	    "        " CONFIG_MODEL " {\n"
	    "            address: %s\n"
	    "%s"
	    "            relay: %s\n"
	    "        }\n"
	    "    }\n",
	    decide_device_votes(nnodes), device->timeout_ms,
	    device->sync_timeout_ms, device->address,
	    device->is_single ? SINGLE_LINE : "", device->relay);
}

/* Returns true for a line of the quorum section that the new text must not
 * contain. */
static bool
is_dropped(const struct corosync_reader *reader, bool enabling)
{
	return text_starts(reader->path, "quorum.device.") ||
	       is_at(reader, LINE_OPENS, "quorum.device") ||
	       is_at(reader, LINE_SETS, "quorum.wait_for_all") ||
	       (enabling &&
		   (is_at(reader, LINE_SETS, "quorum.two_node") ||
		       is_at(reader, LINE_SETS, "quorum.expected_votes")));
}

/*
 * Copies corosync.conf to ret_text with its quorum device replaced by `device`,
 * or removed if `device` is NULL.
 */
static bool
rewrite(const char *text, const struct corosync_conf_device *device,
    char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	struct text_buffer out = text_buffer_begin(ret_text, COROSYNC_CONF_MAX);
	struct corosync_reader reader = reader_for(text);

	while (next_line(&reader)) {
		if (device != NULL && closes(&reader, "quorum."))
			put_device(
			    &out, device, corosync_conf_count_nodes(text));
		if (!is_dropped(&reader, device != NULL))
			copy_line(&reader, &out);
	}
	return finish_text(&out, why);
}

bool
corosync_conf_enable(const char *text,
    const struct corosync_conf_device *device, char ret_text[COROSYNC_CONF_MAX],
    struct why *why)
{
	if (!check_syntax(text, why) || !check_no_conflict(text, why))
		return false;
	/* The quorum device needs the nodelist to know which nodes are missing,
	 * and how many votes there are. */
	if (corosync_conf_count_nodes(text) == 0)
		return why_fail(why,
		    "corosync.conf has no nodelist, by which the quorum "
		    "device knows the nodes: add it first");
	if (!has_value(text, "quorum.provider", "corosync_votequorum"))
		return why_fail(why,
		    "corosync.conf has no \"provider: corosync_votequorum\" in "
		    "its section quorum, and without it there is no quorum: "
		    "add it on every node, then stop and start the cluster");
	return check_nodes(text, device->address, why) &&
	       rewrite(text, device, ret_text, why);
}

bool
corosync_conf_disable(
    const char *text, char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	if (!check_syntax(text, why))
		return false;
	if (!has_value(text, "quorum.device.model", CONFIG_MODEL))
		return why_fail(why,
		    "corosync.conf has no quorum device of the "
		    "model " CONFIG_MODEL);
	return rewrite(text, NULL, ret_text, why);
}

/* Removes the lines of "key", and puts new_line after that of "anchor". */
static bool
replace_line(const char *text, const char *key, const char *anchor,
    const char *new_line, char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	struct text_buffer out = text_buffer_begin(ret_text, COROSYNC_CONF_MAX);
	struct corosync_reader reader = reader_for(text);

	if (!check_syntax(text, why))
		return false;
	while (next_line(&reader)) {
		if (!is_at(&reader, LINE_SETS, key))
			copy_line(&reader, &out);
		if (is_at(&reader, LINE_SETS, anchor))
			text_buffer_add(&out, "%s", new_line);
	}
	return finish_text(&out, why);
}

bool
corosync_conf_set_votes(const char *text, unsigned votes,
    char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	char line[32];

	TEXT_FORMAT(line, "        votes: %u\n", votes);
	return replace_line(text, "quorum.device.votes", "quorum.device.model",
	    line, ret_text, why);
}

bool
corosync_conf_set_single(const char *text, bool is_single,
    char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	return replace_line(text, GATEWAY "single", GATEWAY "address",
	    is_single ? SINGLE_LINE : "", ret_text, why);
}

/* Returns true if the line's value is one of the names. */
static bool
is_listed(const struct corosync_line *line, const char *const names[],
    unsigned nnames)
{
	for (unsigned i = 0; i < nnames; i++)
		if (line->value != NULL && strlen(names[i]) == line->nvalue &&
		    memcmp(names[i], line->value, line->nvalue) == 0)
			return true;
	return false;
}

bool
corosync_conf_remove_nodes(const char *text, const char *const names[],
    unsigned nnames, char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	struct text_buffer out = text_buffer_begin(ret_text, COROSYNC_CONF_MAX);
	struct corosync_reader reader = reader_for(text);
	struct corosync_line name = { .value = NULL }, address = name;
	unsigned nremoved = 0;
	size_t node_begin = 0;

	while (next_line(&reader)) {
		if (is_at(&reader, LINE_OPENS, "nodelist.node")) {
			node_begin = out.n;
			name.value = address.value = NULL;
		}
		if (is_at(&reader, LINE_SETS, NODE "name"))
			name = reader.line;
		if (is_at(&reader, LINE_SETS, NODE "ring0_addr"))
			address = reader.line;
		copy_line(&reader, &out);
		if (closes(&reader, NODE) &&
		    is_listed(
			name.value != NULL ? &name : &address, names, nnames)) {
			out.n = node_begin;
			ret_text[node_begin] = '\0';
			nremoved++;
		}
	}
	if (out.ok && nremoved == nnames)
		return true;
	return why_fail(why,
	    "corosync.conf does not list all lost nodes as corosync does: remove them by hand, then run corosync-cfgtool -R");
}

/*
 * Returns true for a line of corosync.conf that the new timers replace. That
 * includes "token_retransmit" and "hold": Corosync derives them from "token"
 * unless they are set, and values meant for another token timeout could break
 * the ring.
 */
static bool
is_timer(const struct corosync_reader *reader, bool has_device)
{
	const struct corosync_line *line = &reader->line;
	char key[PATH_SIZE + 64];

	if (line->kind != LINE_SETS || line->nname >= 64)
		return false;
	TEXT_FORMAT(key, "%s%.*s", reader->path, (int)line->nname, line->name);
	if (text_has_word(
		"quorum.device.timeout quorum.device.sync_timeout", key))
		return has_device;
	return text_has_word(
	    "totem.token totem.token_coefficient totem.consensus totem.hold "
	    "totem.token_retransmit totem.token_retransmits_before_loss_const "
	    "totem.interface.knet_ping_interval "
	    "totem.interface.knet_ping_timeout totem.interface.knet_pong_count",
	    key);
}

/*
 * Returns a bit for each link that the nodes use and that has no interface
 * section.
 */
static unsigned
find_bare_links(const char *text)
{
	struct corosync_reader reader = reader_for(text);
	unsigned used = 0, described = 0, link = 0;

	while (next_line(&reader)) {
		if (closes(&reader, INTERFACE)) {
			described |= 1u << link;
			link = 0;
		}
		if (reader.line.kind != LINE_SETS)
			continue;
		if (is_at(&reader, LINE_SETS, "totem.interface.linknumber") ||
		    is_at(&reader, LINE_SETS, "totem.interface.ringnumber"))
			link =
			    (unsigned)(reader.line.value[0] - '0') % LINKS_MAX;
		if (strcmp(reader.path, NODE) == 0 &&
		    strncmp(reader.line.name, "ring", 4) == 0)
			used |= 1u << (unsigned)(reader.line.name[4] - '0') %
					  LINKS_MAX;
	}
	return used & ~described;
}

static void
put_link_timers(struct text_buffer *out, const struct tolerance_timers *timers)
{
	text_buffer_add(out,
	    "        knet_ping_interval: %u\n"
	    "        knet_ping_timeout: %u\n"
	    "        knet_pong_count: %u\n",
	    timers->ping_interval_ms, timers->ping_timeout_ms,
	    timers->pong_count);
}

static void
put_totem_timers(struct text_buffer *out, const struct tolerance_timers *timers,
    unsigned bare_links)
{
	for (unsigned link = 0; link < LINKS_MAX; link++) {
		if ((bare_links & 1u << link) == 0)
			continue;
		text_buffer_add(
		    out, "    interface {\n        linknumber: %u\n", link);
		put_link_timers(out, timers);
		text_buffer_add(out, "    }\n");
	}
	text_buffer_add(out,
	    "    token: %u\n"
	    "    token_coefficient: 0\n"
	    "    token_retransmits_before_loss_const: %u\n"
	    "    consensus: %u\n",
	    timers->token_ms, timers->retransmits, timers->consensus_ms);
}

bool
corosync_conf_set_timers(const char *text,
    const struct tolerance_timers *timers, char ret_text[COROSYNC_CONF_MAX],
    struct why *why)
{
	struct text_buffer out = text_buffer_begin(ret_text, COROSYNC_CONF_MAX);
	struct corosync_reader reader = reader_for(text);
	bool has_device = has_value(text, "quorum.device.model", CONFIG_MODEL);
	char transport[64] = "knet";
	bool is_knet;

	if (!check_syntax(text, why))
		return false;
	if (count_sections(text, "totem") != 1)
		return why_fail(
		    why, "corosync.conf must have exactly one section totem");
	(void)corosync_conf_get(
	    text, "totem.transport", transport, sizeof(transport));
	is_knet = strcmp(transport, "knet") == 0;
	while (next_line(&reader)) {
		if (closes(&reader, "totem."))
			put_totem_timers(
			    &out, timers, is_knet ? find_bare_links(text) : 0);
		if (closes(&reader, INTERFACE) && is_knet)
			put_link_timers(&out, timers);
		if (closes(&reader, "quorum.device.") && has_device)
			text_buffer_add(&out,
			    "        timeout: %u\n        sync_timeout: %u\n",
			    timers->device_timeout_ms, timers->sync_timeout_ms);
		if (!is_timer(&reader, has_device))
			copy_line(&reader, &out);
	}
	return finish_text(&out, why);
}
