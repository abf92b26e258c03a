/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/primary_settings.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/markers/last_run.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/hba.h"
#include "lib/file.h"
#include "lib/fnv1a.h"
#include "lib/ip.h"
#include "lib/text.h"
#include "lib/why.h"

#define BLANKS  " \t\r"
#define RELEASE "# release "
#define SYSTEM  "# system identifier "

bool
primary_settings_strip(const char *text, char *ret_text, size_t size)
{
	struct text_line line;

	ret_text[0] = '\0';
	while (text_next_line(&text, &line))
		if (strchr("#\n", line.at[strspn(line.at, BLANKS)]) == NULL &&
		    !text_append(
			ret_text, size, "%.*s\n", (int)line.length, line.at))
			return false;
	return true;
}

static bool
read_copy(const char *resource, const char *name, char *ret_text, size_t size)
{
	static char text[CONF_FILE_HBA_MAX];

	return last_run_file(resource, name, text, sizeof(text)) > 0 &&
	       primary_settings_strip(text, ret_text, size);
}

/* Begins the text with comments that name the openGauss version and the system
 * identifier, and returns their length. */
static size_t
put_heading(const char *gausshome, const struct last_run *last, char *conf)
{
	struct instance instance = { .uid = last->uid, .gid = last->gid };
	char name[RELEASE_NAME_MAX];
	int n = 0;

	strcpy(instance.datadir, last->directory);
	if (installation_read_release(gausshome, last->uid, last->gid, name))
		n = sprintf(conf, RELEASE "%s\n", name);
	n += sprintf(conf + n, SYSTEM "%" PRIu64 "\n",
	    server_system_identifier(&instance));
	return (size_t)n;
}

bool
primary_settings_release(const char *conf, char ret_name[RELEASE_NAME_MAX])
{
	return text_starts(conf, RELEASE) &&
	       text_find_value(conf, RELEASE, ret_name, RELEASE_NAME_MAX) &&
	       ret_name[0] != '\0';
}

bool
primary_settings_name_other_database(const char *conf, uint64_t own)
{
	char text[32];
	const uint64_t named = text_find_value(conf, SYSTEM, text, sizeof(text))
				   ? strtoull(text, NULL, 10)
				   : 0;

	return named != 0 && own != 0 && named != own;
}

void
primary_settings_cut(const struct primary_files *files, uint32_t offset,
    struct primary_settings *ret_settings)
{
	struct settings_piece *piece = &ret_settings->piece;
	size_t nconf = strlen(files->conf), nhba = strlen(files->hba);

	memset(ret_settings, 0, sizeof(*ret_settings));
	memcpy(ret_settings->owner, files->owner, sizeof(files->owner));
	memcpy(ret_settings->version, files->version, sizeof(files->version));
	if (nconf < sizeof(ret_settings->conf) &&
	    nhba < sizeof(ret_settings->hba)) {
		memcpy(ret_settings->conf, files->conf, nconf);
		memcpy(ret_settings->hba, files->hba, nhba);
		return;
	}
	piece->kind = PIECE_TEXT;
	piece->offset = offset;
	piece->nconf = (uint32_t)nconf;
	piece->nhba = (uint32_t)nhba;
	piece->mark = fnv1a_add(fnv1a(files->conf), files->hba, nhba);
	if (offset < nconf + nhba)
		TEXT_FORMAT(piece->text, "%.*s", (int)sizeof(piece->text) - 1,
		    offset < nconf ? files->conf + offset
				   : files->hba + (offset - nconf));
}

/* Returns true if the piece is the next one expected, and does not cross the
 * end of a file. */
static bool
is_next(const struct primary_files *files, const struct settings_piece *piece)
{
	size_t end = piece->offset + strlen(piece->text);

	return piece->kind == PIECE_TEXT && piece->offset == files->nreceived &&
	       (piece->offset == 0 || piece->mark == files->mark) &&
	       piece->nconf < sizeof(files->conf) &&
	       piece->nhba < sizeof(files->hba) &&
	       end <= piece->nconf +
			  (piece->offset < piece->nconf ? 0 : piece->nhba);
}

bool
primary_settings_collect(
    struct primary_files *files, const struct primary_settings *settings)
{
	const struct settings_piece *piece = &settings->piece;

	memcpy(files->owner, settings->owner, sizeof(files->owner));
	memcpy(files->version, settings->version, sizeof(files->version));
	if (piece->kind == PIECE_NONE) {
		strcpy(files->conf, settings->conf);
		strcpy(files->hba, settings->hba);
		files->nreceived = 0;
		return true;
	}
	if (!is_next(files, piece)) {
		files->nreceived = 0;
		return false;
	}
	if (piece->offset == 0)
		files->conf[0] = files->hba[0] = '\0';
	strcpy(piece->offset < piece->nconf
		   ? files->conf + piece->offset
		   : files->hba + (piece->offset - piece->nconf),
	    piece->text);
	files->mark = piece->mark;
	files->nreceived += (uint32_t)strlen(piece->text);
	if (files->nreceived < piece->nconf + piece->nhba)
		return false;
	files->nreceived = 0;
	return true;
}

/*
 * If a configuration file is too large to be sent, builds a refusal and returns
 * true. Checks the file in datadir, because GaussHA's stored copy is not
 * updated once the file exceeds the limit.
 */
static bool
refuse_large(const char *datadir, const char *name, off_t limit,
    struct primary_settings *ret_settings)
{
	struct stat st;

	if (stat(PATH_OF("%s/%s", datadir, name), &st) != 0 ||
	    st.st_size < limit)
		return false;
	memset(ret_settings, 0, sizeof(*ret_settings));
	/*
	 * Set a dummy owner, because a message with an empty owner is a
	 * request.
	 */
	strcpy(ret_settings->owner, "-");
	ret_settings->piece.kind = PIECE_REFUSED;
	TEXT_FORMAT(ret_settings->piece.text,
	    "the primary's %s exceeds the limit of %u kB", name,
	    (unsigned)(limit / 1024));
	return true;
}

bool
primary_settings_read(const char *resource, const char *datadir,
    const char *gausshome, uint32_t offset,
    struct primary_settings *ret_settings)
{
	static struct primary_files files;
	static struct last_run last;
	struct account owner;
	size_t n;

	if (refuse_large(
		datadir, "postgresql.conf", CONF_FILE_MAX, ret_settings) ||
	    refuse_large(
		datadir, "pg_hba.conf", CONF_FILE_HBA_MAX, ret_settings))
		return true;
	if (!last_run_read(resource, NULL, &last) ||
	    !account_find(last.uid, &owner))
		return false;
	n = put_heading(gausshome, &last, files.conf);
	if (!read_copy(resource, "postgresql.conf", files.conf + n,
		sizeof(files.conf) - n) ||
	    !read_copy(resource, "pg_hba.conf", files.hba, sizeof(files.hba)))
		return false;
	memcpy(files.owner, owner.name, sizeof(owner.name));
	memcpy(files.version, last.version, sizeof(last.version));
	primary_settings_cut(&files, offset, ret_settings);
	return true;
}

#define PEER "replconninfo"

/* One side of a replconninfo: "host=H port=P heartbeatport=B service=S". */
struct channel_end {
	char host[64], port[8], heartbeat[8], service[8];
};

struct settings_output {
	char *text;
	size_t size;
	/* The name of a setting whose value cannot be written, or "". */
	char refused[CONF_NAME_MAX];
};

static bool
field(const char *value, const char *side, const char *name, char *ret_field,
    size_t size)
{
	const char *key = PATH_OF("%s%s=", side, name);
	const char *at = strcasestr(value, key);
	size_t n;

	if (at == NULL)
		return false;
	at += strlen(key);
	n = strcspn(at, " \t");
	return n > 0 && text_copy_part(ret_field, size, at, n);
}

static bool
parse_end(const char *value, const char *side, struct channel_end *ret_end)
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
	struct ip x, y;

	return ip_parse(a, &x) && ip_parse(b, &y) ? ip_equal(&x, &y)
						  : strcasecmp(a, b) == 0;
}

static bool
is_own(const struct standby_node *node, const char *host)
{
	for (unsigned i = 0; i < node->naddresses; i++)
		if (is_same_host(node->addresses[i], host))
			return true;
	return false;
}

static bool
is_peer(const char *name)
{
	return strncasecmp(name, PEER, strlen(PEER)) == 0;
}

bool
primary_settings_are_of_other_host(
    const char *conf, const struct standby_node *node)
{
	char host[64];
	struct conf_assignment next;
	bool has_other = false;

	while (conf_text_next(&conf, &next)) {
		if (!is_peer(next.name) ||
		    !field(next.value, "local", "host", host, sizeof(host)))
			continue;
		if (is_own(node, host))
			return false;
		has_other |= ip_parse(host, &(struct ip){ 0 });
	}
	return has_other && node->naddresses > 0;
}

/* Finds the primary's replconninfo for this node. */
static bool
find_link(const char *conf, const struct standby_node *node,
    struct channel_end *ret_primary, struct channel_end *ret_here)
{
	struct conf_assignment next;

	while (conf_text_next(&conf, &next))
		if (is_peer(next.name) &&
		    parse_end(next.value, "remote", ret_here) &&
		    is_own(node, ret_here->host) &&
		    parse_end(next.value, "local", ret_primary))
			return true;
	return false;
}

static void
put_setting(struct settings_output *out, const char *name, const char *value)
{
	char assignment[CONF_TEXT_ASSIGNMENT_MAX];

	if (conf_text_assignment(name, value, assignment))
		text_append(out->text, out->size, "%s\n", assignment);
	else
		TEXT_COPY(out->refused, name);
}

static void
put_peer(struct settings_output *out, unsigned number,
    const struct channel_end *here, const struct channel_end *there)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];

	TEXT_FORMAT(name, PEER "%u", number);
	TEXT_FORMAT(value,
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
put_addresses(struct settings_output *out, const char *name, const char *value,
    const struct channel_end *primary, const struct channel_end *here)
{
	/* One byte longer than any value, so that put_setting() rejects a
	 * truncated list. */
	char text[CONF_VALUE_MAX + 1] = "";
	char *rest = PATH_OF("%s", value);
	const char *item;

	while ((item = strsep(&rest, ", ")) != NULL)
		if (item[0] != '\0')
			TEXT_APPEND(text, "%s%s", text[0] != '\0' ? "," : "",
			    is_same_host(item, primary->host) ? here->host
							      : item);
	put_setting(out, name, text);
}

bool
primary_settings_adapt(const char *conf, const struct standby_node *node,
    char *ret_conf, size_t size, struct why *why)
{
	struct settings_output out = { .text = ret_conf, .size = size };
	struct channel_end primary, here, peer;
	struct conf_assignment next;
	unsigned npeers = 0;

	if (!find_link(conf, node, &primary, &here))
		return why_fail(why,
		    "no replconninfo of the primary names an address "
		    "of this node");
	ret_conf[0] = '\0';
	while (conf_text_next(&conf, &next)) {
		if (strcasecmp(next.name, "application_name") == 0)
			continue;
		if (text_has_word_any_case(
			"listen_addresses local_bind_address", next.name))
			put_addresses(
			    &out, next.name, next.value, &primary, &here);
		else if (!is_peer(next.name))
			text_append(ret_conf, size, "%.*s\n",
			    (int)next.line.length, next.line.at);
		else if (parse_end(next.value, "remote", &peer))
			put_peer(&out, ++npeers, &here,
			    is_own(node, peer.host) ? &primary : &peer);
	}
	put_setting(&out, "application_name", node->name);
	if (out.refused[0] != '\0')
		return why_fail(why,
		    "%s of the primary is too long or has a control character",
		    out.refused);
	if (strlen(ret_conf) + 1 < size)
		return true;
	return why_fail(why, "postgresql.conf of the primary is too long");
}

bool
primary_settings_adapt_hba(const char *conf, const char *hba, const char *owner,
    const struct standby_node *node, char *ret_hba, size_t size)
{
	struct channel_end primary, here;
	ssize_t n = 0;

	if (find_link(conf, node, &primary, &here))
		n = hba_address_trust(hba, owner, here.host, ret_hba, size);
	return n != 0 ? n > 0 : snprintf(ret_hba, size, "%s", hba) < (int)size;
}
