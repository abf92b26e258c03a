/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/standby_settings.h"

#include <arpa/inet.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "gauss/files/conf_change.h"
#include "gauss/files/hba.h"
#include "gauss/files/replconninfo.h"
#include "lib/why.h"

#define PEER "replconninfo"

/* One side of a replconninfo: "host=H port=P heartbeatport=B service=S". */
struct end {
	char host[64], port[8], heartbeat[8], service[8];
};

struct output {
	char *text;
	size_t size, n;
	char refused[CONF_NAME_MAX]; /* a setting that cannot be written */
};

static bool
field(const char *value, const char *side, const char *name, char *ret_field,
    size_t size)
{
	char key[32];
	const char *at;
	size_t n;

	snprintf(key, sizeof(key), "%s%s=", side, name);
	at = strcasestr(value, key);
	if (at == NULL)
		return false;
	at += strlen(key);
	n = strcspn(at, " \t");
	if (n == 0 || n >= size)
		return false;
	memcpy(ret_field, at, n);
	ret_field[n] = '\0';
	return true;
}

static bool
parse_end(const char *value, const char *side, struct end *ret_end)
{
	return field(
		   value, side, "host", ret_end->host, sizeof(ret_end->host)) &&
	       field(
		   value, side, "port", ret_end->port, sizeof(ret_end->port)) &&
	       field(value, side, "heartbeatport", ret_end->heartbeat,
		   sizeof(ret_end->heartbeat)) &&
	       field(value, side, "service", ret_end->service,
		   sizeof(ret_end->service));
}

static bool
is_same_host(const char *a, const char *b)
{
	unsigned char x[16], y[16];

	if (inet_pton(AF_INET6, a, x) == 1 && inet_pton(AF_INET6, b, y) == 1)
		return memcmp(x, y, sizeof(x)) == 0;
	return strcasecmp(a, b) == 0;
}

static bool
is_own(const struct standby_node *node, const char *host)
{
	for (unsigned i = 0; i < node->naddresses; i++)
		if (is_same_host(node->addresses[i], host))
			return true;
	return false;
}

/* Finds the next assignment and advances *text. *ret_line is the assignment's
 * line. */
static bool
parse_line(const char **text, const char **ret_line, size_t *ret_n,
    char name[CONF_NAME_MAX], char value[CONF_VALUE_MAX])
{
	while (**text != '\0') {
		const char *line = *text;
		size_t n = strcspn(line, "\n");

		*text += n + (line[n] == '\n');
		if (!conf_file_parse_line(line, name, value))
			continue;
		*ret_line = line;
		*ret_n = n;
		return true;
	}
	return false;
}

static bool
is_peer(const char *name)
{
	return strncasecmp(name, PEER, strlen(PEER)) == 0;
}

/* Finds the primary's replconninfo for this node. */
static bool
find_link(const char *conf, const struct standby_node *node,
    struct end *ret_primary, struct end *ret_here)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];
	const char *line;
	size_t n;

	while (parse_line(&conf, &line, &n, name, value))
		if (is_peer(name) && parse_end(value, "remote", ret_here) &&
		    is_own(node, ret_here->host) &&
		    parse_end(value, "local", ret_primary))
			return true;
	return false;
}

__attribute__((format(printf, 2, 3))) static void
put(struct output *out, const char *format, ...)
{
	va_list args;
	int n;

	va_start(args, format);
	n = vsnprintf(out->text + out->n, out->size - out->n, format, args);
	va_end(args);
	out->n += (size_t)n;
	if (out->n >= out->size)
		out->n = out->size - 1;
}

static void
put_setting(struct output *out, const char *name, const char *value)
{
	char assignment[CONF_TEXT_ASSIGNMENT_MAX];

	if (conf_text_assignment(name, value, assignment))
		put(out, "%s\n", assignment);
	else
		snprintf(out->refused, sizeof(out->refused), "%s", name);
}

static void
put_peer(struct output *out, unsigned number, const struct end *here,
    const struct end *there)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];

	snprintf(name, sizeof(name), PEER "%u", number);
	snprintf(value, sizeof(value),
	    "localhost=%s localport=%s localheartbeatport=%s "
	    "localservice=%s remotehost=%s remoteport=%s "
	    "remoteheartbeatport=%s remoteservice=%s",
	    here->host, here->port, here->heartbeat, here->service, there->host,
	    there->port, there->heartbeat, there->service);
	put_setting(out, name, value);
}

/* Writes a list of addresses, with the primary's address replaced by this
 * node's. */
static void
put_addresses(struct output *out, const char *name, const char *value,
    const struct end *primary, const struct end *here)
{
	/* One more byte than a value has, so that a cut list is refused. */
	char text[CONF_VALUE_MAX + 1] = "";
	struct output list = { .text = text, .size = sizeof(text) };
	const char *separator = "";

	while (*value != '\0') {
		size_t n = strcspn(value, ", ");
		char item[CONF_VALUE_MAX];

		snprintf(item, sizeof(item), "%.*s", (int)n, value);
		if (n > 0) {
			put(&list, "%s%s", separator,
			    is_same_host(item, primary->host) ? here->host
							      : item);
			separator = ",";
		}
		value += n + (value[n] != '\0');
	}
	put_setting(out, name, text);
}

static bool
has_addresses(const char *name)
{
	return strcasecmp(name, "listen_addresses") == 0 ||
	       strcasecmp(name, "local_bind_address") == 0;
}

bool
standby_settings_make(const char *conf, const struct standby_node *node,
    char *ret_conf, size_t size, struct why *why)
{
	struct output out = { .text = ret_conf, .size = size };
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];
	struct end primary, here, peer;
	const char *line;
	unsigned npeers = 0;
	size_t n;

	if (!find_link(conf, node, &primary, &here))
		return why_fail(why,
		    "no replconninfo of the primary names an address "
		    "of this node");
	while (parse_line(&conf, &line, &n, name, value)) {
		if (strcasecmp(name, "application_name") == 0)
			continue;
		if (has_addresses(name))
			put_addresses(&out, name, value, &primary, &here);
		else if (!is_peer(name))
			put(&out, "%.*s\n", (int)n, line);
		else if (parse_end(value, "remote", &peer))
			put_peer(&out, ++npeers, &here,
			    is_own(node, peer.host) ? &primary : &peer);
	}
	put_setting(&out, "application_name", node->name);
	if (out.refused[0] != '\0')
		return why_fail(why,
		    "%s of the primary is too long or has a control character",
		    out.refused);
	if (out.n + 1 < size)
		return true;
	return why_fail(why, "postgresql.conf of the primary is too long");
}

bool
standby_settings_make_hba(const char *conf, const char *hba, const char *owner,
    const struct standby_node *node, char *ret_hba, size_t size)
{
	struct end primary, here;
	ssize_t n = 0;

	if (find_link(conf, node, &primary, &here))
		n = hba_address_trust(hba, owner, here.host, ret_hba, size);
	return n != 0 ? n > 0 : snprintf(ret_hba, size, "%s", hba) < (int)size;
}
