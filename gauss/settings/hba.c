/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/hba.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "lib/byte_order_mark.h"
#include "lib/fnv1a.h"
#include "lib/ip.h"
#include "lib/text.h"
#include "lib/why.h"

#define WORD_MAX 256
#define METHODS                                                                \
	"trust reject md5 sha256 sm3 peer ident krb5 gss sspi pam ldap cert"

struct hba_token {
	char text[WORD_MAX];
	bool is_quoted; /* a quoted word is not a keyword */
	bool has_more;  /* a comma follows */
};

/* A column of pg_hba.conf: a word, or several separated by commas. */
struct hba_field {
	unsigned nwords;
	struct hba_token first;
	bool has_wanted, has_all;
	uint32_t varying; /* the bits in which the hashes of its names differ */
};

static bool
is_blank(char c)
{
	return c == ' ' || c == '\t' || c == '\r';
}

static bool
is_end(char c)
{
	return c == '\0' || c == '\n';
}

/*
 * Reads the next word of a pg_hba.conf line. Returns false at the end of the
 * line or at a comment, and does not move to the next line.
 */
static bool
next_token(const char **at, struct hba_token *ret_token)
{
	const char *p = *at;
	bool inside = false, was_quote = false;
	size_t n = 0;

	*ret_token = (struct hba_token){ 0 };
	while (is_blank(*p) || *p == ',')
		p++;
	ret_token->is_quoted = *p == '"';
	for (; !is_end(*p) && (inside || !is_blank(*p)); p++) {
		if (!inside && *p == '#')
			break;
		ret_token->has_more = !inside && *p == ',';
		if (ret_token->has_more)
			break;
		if ((*p != '"' || was_quote) && n + 1 < WORD_MAX)
			ret_token->text[n++] = *p;
		was_quote = inside && *p == '"' && !was_quote;
		if (*p == '"')
			inside = !inside;
	}
	ret_token->text[n] = '\0';
	if (*p == '#')
		p += strcspn(p, "\n");
	*at = p;
	return n > 0 || ret_token->is_quoted;
}

static bool
is_keyword(const struct hba_token *token, const char *keyword)
{
	return !token->is_quoted && strcmp(token->text, keyword) == 0;
}

/*
 * Reads the next column, and notes whether it lists `wanted` or "all". Returns
 * false at the end of the line.
 */
static bool
next_field(const char **at, const char *wanted, struct hba_field *ret_field)
{
	struct hba_token token;

	*ret_field = (struct hba_field){ 0 };
	do {
		if (!next_token(at, &token))
			break;
		if (ret_field->nwords++ == 0)
			ret_field->first = token;
		ret_field->has_all |= is_keyword(&token, "all");
		ret_field->has_wanted |= strcmp(token.text, wanted) == 0;
		ret_field->varying |=
		    strcmp(token.text, "all") == 0
			? UINT32_MAX
			: fnv1a(token.text) ^ fnv1a(ret_field->first.text);
	} while (token.has_more);
	return ret_field->nwords > 0;
}

/* In this file the family 0 means that there is no address. */
static struct ip
ip_of(const struct sockaddr *from)
{
	if (from == NULL)
		return (struct ip){ 0 };
	return ip_from_socket((const void *)from);
}

/* Parses an address as getaddrinfo() does for the server: 0 is 0.0.0.0, and
 * 10.1 is 10.0.0.1. */
static struct ip
parse_ip(const char *text)
{
	const size_t n = strcspn(text, "%");
	const char *zone = text + n + 1;
	char bare[IP_TEXT_MAX];
	struct ip ip = { 0 };
	struct in_addr ipv4;

	/*
	 * Reject white space here, because inet_aton() would ignore whatever
	 * follows it.
	 */
	if (strpbrk(text, " \t\n\v\f\r") != NULL)
		return ip;
	if (inet_aton(text, &ipv4) != 0 &&
	    ip_from_bytes(AF_INET, &ipv4, sizeof(ipv4), &ip))
		return ip;
	/* An IPv6 address may end with "%" and a number. A link-local one may
	 * name an interface instead; whether that exists is not checked. */
	if (text_copy_part(bare, sizeof(bare), text, n) &&
	    ip_parse(bare, &ip) && ip.family == AF_INET6 &&
	    (text[n] == '\0' || text_has_only(zone, TEXT_DIGITS) ||
		(zone[0] != '\0' && ip_is_link_local6(&ip))))
		return ip;
	return (struct ip){ 0 };
}

/* Makes a network mask of this many bits.  The mask is empty if the number is
 * invalid. */
static struct ip
mask_of(const char *text, const struct ip *net)
{
	struct ip mask = { 0 };
	char *end;
	long bits = strtol(text, &end, 10);

	if (*text == '\0' || *end != '\0' || bits < 0 ||
	    bits > (long)ip_bits(net))
		return mask;
	mask.family = net->family;
	for (long i = 0; i < bits; i++)
		mask.bytes[i / 8] |= (unsigned char)(0x80u >> i % 8);
	return mask;
}

static bool
is_within(const struct ip *host, const struct ip *net, const struct ip *mask)
{
	if (host->family != net->family)
		return false;
	for (size_t i = 0; i < ip_size(host); i++)
		if (((host->bytes[i] ^ net->bytes[i]) & mask->bytes[i]) != 0)
			return false;
	return true;
}

static unsigned
count_bits(const struct ip *mask)
{
	unsigned n = 0;

	for (size_t i = 0; i < ip_size(mask); i++)
		n += (unsigned)__builtin_popcount(mask->bytes[i]);
	return n;
}

/* Compares the address with this host's interfaces. *ret_prefix is that of the
 * smallest network that contains it, or 0. */
static enum hba_locality
locate(const char *address, unsigned *ret_prefix)
{
	enum hba_locality locality = HBA_REMOTE;
	struct ip host = parse_ip(address);
	struct ifaddrs *found = NULL;

	*ret_prefix = 0;
	if (host.family == 0 || getifaddrs(&found) != 0)
		return HBA_REMOTE;
	for (const struct ifaddrs *at = found; at != NULL; at = at->ifa_next) {
		struct ip own = ip_of(at->ifa_addr);
		struct ip mask = ip_of(at->ifa_netmask);
		const unsigned bits = count_bits(&mask);

		if (!is_within(&host, &own, &mask))
			continue;
		if (ip_equal(&own, &host))
			locality = HBA_SAME_HOST;
		else if (mask.family != 0 && locality == HBA_REMOTE)
			locality = HBA_SAME_NET;
		if (bits > *ret_prefix && bits < ip_bits(&own))
			*ret_prefix = bits;
	}
	freeifaddrs(found);
	return locality;
}

enum hba_locality
hba_observe_locality(const char *address)
{
	unsigned prefix;

	return locate(address, &prefix);
}

unsigned
hba_local_prefix(const char *address)
{
	unsigned prefix;

	(void)locate(address, &prefix);
	return prefix;
}

/* The client against which a line is matched. */
struct client {
	const char *user, *host;
	enum hba_locality locality;
};

/* A dummy client for callers that only parse. It matches no address column
 * except "all". */
static const struct client no_client = { "", "", HBA_REMOTE };

/* The bits that all connections of a rule share, in their address and in the
 * hashes of their database and user. Rules that disagree in one are disjoint.
 */
struct hba_outline {
	const char *rule;
	uint64_t bits[3], known[3];
};

struct hba_line {
	struct hba_outline outline;
	bool is_for_them, is_for_user, needs_tls;
	struct hba_token from; /* the address column; "" for a local line */
	/* Empty unless the address column is an IP address. */
	struct ip net, mask;
	char method[WORD_MAX];
	bool forbids_tls;
	/*
	 * Where the columns for databases, users and method begin in the line.
	 */
	const char *databases, *users, *method_at;
};

/* Returns an error message, or "" if the server would accept the address. */
static const char *
parse_address(const char **at, const struct client *client,
    struct hba_line *line, bool *ret_matches)
{
	struct ip ours = parse_ip(client->host), net, mask;
	struct hba_field field;
	char *slash;

	if (!next_field(at, "", &field) || field.nwords > 1)
		return _("it has no address, or several");
	line->from = field.first;
	*ret_matches = is_keyword(&field.first, "all");
	if (*ret_matches)
		return "";
	if (is_keyword(&field.first, "samehost") ||
	    is_keyword(&field.first, "samenet")) {
		*ret_matches = client->locality == HBA_SAME_HOST ||
			       (client->locality == HBA_SAME_NET &&
				   is_keyword(&field.first, "samenet"));
		return "";
	}
	slash = strchr(field.first.text, '/');
	if (slash != NULL)
		*slash = '\0';
	net = parse_ip(field.first.text);
	if (net.family == 0)
		return slash == NULL ? "" : _("a name has no network mask");
	if (slash != NULL)
		mask = mask_of(slash + 1, &net);
	else if (next_field(at, "", &field))
		mask = parse_ip(field.first.text);
	else
		return _("its address has no network mask");
	if (mask.family != net.family)
		return _("its network mask is invalid for this address");
	line->net = net;
	line->mask = mask;
	memcpy(line->outline.bits, net.bytes, sizeof(net.bytes));
	memcpy(line->outline.known, mask.bytes, sizeof(mask.bytes));
	*ret_matches = is_within(&ours, &net, &mask);
	return "";
}

/* Parses the columns after the connection type. Returns an error message, or ""
 * if the server would accept the line. */
static const char *
parse_rest(const char **at, const char *type, const struct client *client,
    struct hba_line *line)
{
	struct hba_field databases, users, method;
	bool is_from_there = false;
	const char *error;

	if (!text_has_word("local host hostssl hostnossl", type))
		return _("it begins with neither local nor host");
	line->databases = *at;
	(void)next_field(at, "postgres", &databases);
	line->users = *at;
	if (!next_field(at, client->user, &users))
		return _("it has no database, or no user");
	if (strcmp(type, "local") != 0) {
		error = parse_address(at, client, line, &is_from_there);
		if (error[0] != '\0')
			return error;
	}
	line->method_at = *at + strspn(*at, " \t,");
	if (!next_field(at, "", &method) || method.nwords > 1 ||
	    !text_has_word(METHODS, method.first.text))
		return _("openGauss has no such method");
	line->outline.bits[2] = (uint64_t)fnv1a(databases.first.text) << 32 |
				fnv1a(users.first.text);
	line->outline.known[2] =
	    ~((uint64_t)databases.varying << 32 | users.varying);
	line->is_for_user = users.has_all || users.has_wanted;
	line->needs_tls = strcmp(type, "hostssl") == 0;
	line->forbids_tls = strcmp(type, "hostnossl") == 0;
	line->is_for_them = is_from_there && !line->needs_tls &&
			    (databases.has_all || databases.has_wanted) &&
			    line->is_for_user;
	strcpy(line->method, method.first.text);
	return "";
}

/* Parses a line and advances *at to the next one. */
static const char *
parse_line(
    const char **at, const struct client *client, struct hba_line *ret_line)
{
	struct hba_field type;
	const char *error = "";

	*ret_line = (struct hba_line){ .outline.rule = *at };
	if (next_field(at, "", &type))
		error = parse_rest(at, type.first.text, client, ret_line);
	*at += strcspn(*at, "\n");
	*at += **at == '\n';
	return error;
}

/* Returns the number of the first line for this client, with trusts_only of the
 * first that trusts it; 0 if there is none. */
static unsigned
find_line(const char *text, const struct client *client, bool trusts_only)
{
	struct hba_line line;

	for (unsigned number = 1; *text != '\0'; number++)
		if (parse_line(&text, client, &line)[0] == '\0' &&
		    line.is_for_them &&
		    (!trusts_only || strcmp(line.method, "trust") == 0))
			return number;
	return 0;
}

bool
decide_hba_trust(const char *text, const char *user, const char *host,
    enum hba_locality locality)
{
	const struct client client = { user, host, locality };
	const unsigned trusting = find_line(text, &client, true);

	return trusting != 0 && find_line(text, &client, false) == trusting;
}

bool
hba_trusts(const char *text, const char *user, const char *host)
{
	return decide_hba_trust(text, user, host, hba_observe_locality(host));
}

unsigned
hba_find_obstacle(const char *text, const char *user, const char *host)
{
	const struct client client = { user, host, hba_observe_locality(host) };
	const unsigned first = find_line(text, &client, false);

	return first < find_line(text, &client, true) ? first : 0;
}

/*
 * Returns true if the pg_hba.conf line admits only loopback, or only one of the
 * addresses in `hosts`.
 */
static bool
is_only_from(const struct hba_line *line, const char *hosts)
{
	const struct ip *net = &line->net, *mask = &line->mask;
	char host[WORD_MAX];
	int n;

	if (net->family == AF_INET && net->bytes[0] == 127 &&
	    mask->bytes[0] == 255)
		return true;
	if (count_bits(mask) != ip_bits(mask))
		return false;
	strcpy(host, "::1");
	for (;; hosts += n) {
		struct ip one = parse_ip(host);

		if (is_within(&one, net, mask))
			return true;
		if (sscanf(hosts, "%255s%n", host, &n) != 1)
			return false;
	}
}

unsigned
hba_find_strangers(const char *text, const char *user, const char *hosts,
    struct hba_stranger ret_found[HBA_STRANGERS_MAX])
{
	const struct client client = { user, "", HBA_REMOTE };
	unsigned n = 0;

	for (unsigned number = 1; *text != '\0' && n < HBA_STRANGERS_MAX;
	     number++) {
		struct hba_line line;

		if (parse_line(&text, &client, &line)[0] != '\0' ||
		    !line.is_for_user || strcmp(line.method, "trust") != 0)
			continue;
		if (line.net.family != 0
			? is_only_from(&line, hosts)
			: !is_keyword(&line.from, "all") &&
			      !is_keyword(&line.from, "samenet"))
			continue;
		ret_found[n].line = number;
		TEXT_FORMAT(ret_found[n].from, "%.63s", line.from.text);
		n++;
	}
	return n;
}

bool
hba_is_accepted(const char *text, struct why *why)
{
	if (byte_order_mark_begins(text))
		return why_fail(why,
		    "line 1 of pg_hba.conf: a byte-order mark, and openGauss ignores the whole file: save it as UTF-8 without one");
	for (unsigned number = 1; *text != '\0'; number++) {
		const char *begin = text;
		struct hba_line line;
		const char *error = parse_line(&text, &no_client, &line);

		if (error[0] != '\0')
			return why_fail(why,
			    "line %u of pg_hba.conf: %s, and openGauss ignores the whole file: %.*s",
			    number, error, (int)strcspn(begin, "\r\n"), begin);
	}
	return true;
}

/* Returns why the server refuses a line whose columns are valid, or "". */
static const char *
find_conflict(const struct hba_line *line, bool has_tls)
{
	if (line->needs_tls && !has_tls)
		return _("hostssl needs ssl=on");
	if (!line->needs_tls && strcmp(line->method, "cert") == 0)
		return _("the method cert needs hostssl");
	if (line->from.text[0] != '\0' && strcmp(line->method, "peer") == 0)
		return _("the method peer is for local connections only");
	return "";
}

bool
hba_allows_start(const char *text, bool has_tls, struct why *why)
{
	bool has_rules = false;

	if (byte_order_mark_begins(text))
		return why_fail(
		    why, "line 1: it begins with a byte-order mark");
	for (unsigned number = 1; *text != '\0'; number++) {
		struct hba_line line;
		/*
		 * A line may refer to an "@file". That file is not read here,
		 * so errors in such a line are ignored.
		 */
		bool includes = text[strcspn(text, "@#\n")] == '@';
		const char *error = parse_line(&text, &no_client, &line);

		if (error[0] == '\0')
			error = find_conflict(&line, has_tls);
		if (error[0] != '\0' && !includes)
			return why_fail(why, "line %u: %s", number, error);
		has_rules |= includes || line.method[0] != '\0';
	}
	why_set(why, "it has no rules");
	return has_rules;
}

static bool
parse_rule(const char *text, struct hba_line *ret_line)
{
	return parse_line(&text, &no_client, ret_line)[0] == '\0' &&
	       ret_line->method[0] != '\0';
}

const char *
hba_method(const char *rule, struct why *why)
{
	struct hba_line line;
	const char *error = parse_line(&rule, &no_client, &line);

	if (error[0] == '\0' && line.method[0] == '\0')
		error = _("it is empty");
	if (error[0] == '\0')
		error = find_conflict(&line, true);
	why_set(why, "%s", error);
	return error[0] == '\0' ? line.method_at : NULL;
}

/*
 * Returns true if a column of databases or users covers this word. The keyword
 * "all" does not cover "replication".
 */
static bool
column_includes(const char *column, const struct hba_token *token)
{
	struct hba_field field;

	(void)next_field(&column, token->text, &field);
	if (is_keyword(token, "all"))
		return field.has_all;
	return field.has_wanted ||
	       (field.has_all && !is_keyword(token, "replication"));
}

/* Counts the words of the column inner that the column outer includes, or,
 * without is_included, those that it does not include. */
static unsigned
count_tokens(const char *outer, const char *inner, bool is_included)
{
	struct hba_token token = { .has_more = true };
	unsigned n = 0;

	while (token.has_more && next_token(&inner, &token))
		n += column_includes(outer, &token) == is_included;
	return n;
}

static bool
columns_overlap(const char *a, const char *b)
{
	return count_tokens(a, b, true) + count_tokens(b, a, true) > 0;
}

static bool
type_covers(const struct hba_line *outer, const struct hba_line *inner)
{
	return (outer->from.text[0] == '\0') == (inner->from.text[0] == '\0') &&
	       (!outer->needs_tls || inner->needs_tls) &&
	       (!outer->forbids_tls || inner->forbids_tls);
}

static bool
address_covers(const struct hba_line *outer, const struct hba_line *inner)
{
	if (outer->net.family == 0)
		return is_keyword(&outer->from, "all") ||
		       strcasecmp(outer->from.text, inner->from.text) == 0;
	return count_bits(&outer->mask) <= count_bits(&inner->mask) &&
	       is_within(&inner->net, &outer->net, &outer->mask);
}

/* Compares the addresses, databases and users of two rules. */
static bool
clients_cover(const struct hba_line *outer, const struct hba_line *inner)
{
	return address_covers(outer, inner) &&
	       count_tokens(outer->databases, inner->databases, false) == 0 &&
	       count_tokens(outer->users, inner->users, false) == 0;
}

static bool
clients_overlap(const struct hba_line *a, const struct hba_line *b)
{
	return (a->net.family == 0 || b->net.family == 0 ||
		   address_covers(a, b) || address_covers(b, a)) &&
	       columns_overlap(a->databases, b->databases) &&
	       columns_overlap(a->users, b->users);
}

bool
hba_covers(const char *outer, const char *inner)
{
	struct hba_line a, b;

	return parse_rule(outer, &a) && parse_rule(inner, &b) &&
	       type_covers(&a, &b) && clients_cover(&a, &b);
}

bool
hba_hides(const char *outer, const char *inner)
{
	struct hba_line a, b;

	return parse_rule(outer, &a) && parse_rule(inner, &b) &&
	       clients_cover(&a, &b) &&
	       (type_covers(&a, &b) || (a.needs_tls && type_covers(&b, &a) &&
					   !clients_cover(&b, &a)));
}

bool
hba_overlaps(const char *one, const char *other)
{
	struct hba_line a, b;

	return parse_rule(one, &a) && parse_rule(other, &b) &&
	       (type_covers(&a, &b) || type_covers(&b, &a)) &&
	       clients_overlap(&a, &b);
}

unsigned
hba_hash(const void *rule)
{
	struct hba_line line;
	uint64_t hash = 0;

	if (!parse_rule(rule, &line))
		return fnv1a(rule);
	for (const char *c = line.from.text; line.net.family == 0 && *c != '\0';
	     c++)
		hash = hash * 31 + (unsigned)tolower((unsigned char)*c);
	for (unsigned i = 0; i < 3; i++)
		hash =
		    hash * 31 + (line.outline.bits[i] & line.outline.known[i]);
	return fnv1a_add(FNV1A_BEGIN, (const char *)&hash, sizeof(hash));
}

/* Advances *at to the next line. Returns true if this one was a rule for TCP.
 */
static bool
next_tcp_rule(const char **at, struct hba_line *ret_line)
{
	return parse_line(at, &no_client, ret_line)[0] == '\0' &&
	       ret_line->from.text[0] != '\0';
}

static bool
outlines_agree(const struct hba_outline *a, const struct hba_outline *b)
{
	uint64_t differ = 0;

	for (unsigned i = 0; i < 3; i++)
		differ |= (a->bits[i] ^ b->bits[i]) & a->known[i] & b->known[i];
	return differ == 0;
}

/* Returns true if one of `rejects` matches all connections of a or of b. */
static bool
rejects_either(const struct hba_outline *rejects, const struct hba_line *a,
    const struct hba_line *b)
{
	struct hba_line line;

	for (; rejects->rule != NULL; rejects++)
		if (outlines_agree(rejects, &a->outline) &&
		    outlines_agree(rejects, &b->outline) &&
		    parse_rule(rejects->rule, &line) &&
		    (clients_cover(&line, a) || clients_cover(&line, b)))
			return true;
	return false;
}

static bool
undermines_tls(const struct hba_outline *secure,
    const struct hba_outline *rejects, const struct hba_line *plain)
{
	struct hba_line line;

	for (; secure->rule != NULL; secure++)
		if (outlines_agree(secure, &plain->outline) &&
		    parse_rule(secure->rule, &line) &&
		    clients_overlap(&line, plain) &&
		    !rejects_either(rejects, &line, plain))
			return true;
	return false;
}

unsigned
hba_find_plain_rule(const char *text)
{
	/* Two lists, with room for all rules and for an empty entry at the end.
	 */
	const size_t most = strlen(text) / strlen("host a a a md5") + 1;
	struct hba_outline *secure = calloc(2 * most, sizeof(*secure));
	unsigned nsecure = 0, nrejects = 0, found = 0;
	struct hba_line line;

	for (const char *at = text; secure != NULL && *at != '\0';)
		if (next_tcp_rule(&at, &line) && line.needs_tls &&
		    strcmp(line.method, "reject") != 0)
			secure[nsecure++] = line.outline;
	for (unsigned n = 1; nsecure > 0 && found == 0 && *text != '\0'; n++) {
		if (!next_tcp_rule(&text, &line) || line.needs_tls)
			continue;
		if (strcmp(line.method, "reject") == 0)
			secure[most + nrejects++] = line.outline;
		else if (strcmp(line.method, "trust") != 0 &&
			 undermines_tls(secure, secure + most, &line))
			found = n;
	}
	free(secure);
	return found;
}
