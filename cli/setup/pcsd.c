/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/pcsd.h"

#include <fcntl.h>
#include <glib.h>
#include <json-c/json.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>
#include <time.h>

#include "cli/check/check_host.h"
#include "cli/check/findings.h"
#include "cli/cluster/json_table.h"
#include "cli/items.h"
#include "cli/setup/plan_host.h"
#include "cli/setup/prepare_observe.h"
#include "cli/tool.h"
#include "fencing/decide_watchdog.h"
#include "gauss/files/small_file.h"
#include "lib/json.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/tree.h"
#include "lib/why.h"

#define FILE_MAX (256 * 1024)
#define FIELD    "device_list="
/* The timeout for pcsd, the same as that of pcs.  On a busy host pcsd is
 * slow. */
#define REPLY_MS 60000

/* Returns the value at a JSON pointer such as "/list/0/key", or NULL unless it
 * exists and has this type. "root" may be NULL. */
static struct json_object *
find_value(struct json_object *root, const char *pointer, enum json_type type)
{
	struct json_object *value;

	if (json_pointer_get(root, pointer, &value) != 0)
		return NULL;
	return json_object_is_type(value, type) ? value : NULL;
}

static const char *
find_text(struct json_object *root, const char *pointer)
{
	struct json_object *value = find_value(root, pointer, json_type_string);

	return value == NULL ? "" : json_object_get_string(value);
}

/* Accepts only characters that need no quoting in a request. */
bool
pcsd_host_parse(const char *text, const char *node, struct pcsd_host *ret_host)
{
	struct why why;
	struct json_object *root = json_table_parse_tree(text, &why);
	struct json_object *host = find_value(
	    root, FORMATTED("/known_hosts/%s", node), json_type_object);
	int64_t port = json_object_get_int64(
	    find_value(host, "/dest_list/0/port", json_type_int));
	const char *address = find_text(host, "/dest_list/0/addr");
	const char *token = find_text(host, "/token");
	bool is_usable =
	    port > 0 && port <= UINT16_MAX &&
	    text_has_only(address, TEXT_ALNUM ".:-_") &&
	    text_has_only(token, TEXT_ALNUM "+/=-_") &&
	    text_copy_part(ret_host->address, sizeof(ret_host->address),
		address, strlen(address)) &&
	    text_copy_part(
		ret_host->token, sizeof(ret_host->token), token, strlen(token));

	ret_host->port = (unsigned)port;
	json_object_put(root);
	return is_usable;
}

bool
pcsd_host_read(const char *node, struct pcsd_host *ret_host)
{
	static char text[FILE_MAX];
	bool is_found = small_file_read("/var/lib/pcsd", "known-hosts", text,
			    sizeof(text)) > 0 &&
			pcsd_host_parse(text, node, ret_host);

	explicit_bzero(text, sizeof(text));
	return is_found;
}

static bool
find_answer(struct json_object *root, const char *path, bool *ret_exists)
{
	struct json_object *file, *exists;
	size_t i = 0;

	do
		file = find_value(
		    root, FORMATTED("/device_list/%zu", i++), json_type_object);
	while (file != NULL && strcmp(find_text(file, "/path"), path) != 0);
	exists = find_value(file, "/exist", json_type_boolean);
	*ret_exists = json_object_get_boolean(exists);
	return exists != NULL;
}

bool
pcsd_files_parse(const char *reply, const char *const paths[], bool ret_exist[],
    struct why *why)
{
	struct json_object *root = json_table_parse_tree(reply, why);
	bool is_whole = root != NULL;

	for (size_t i = 0; paths[i] != NULL; i++)
		is_whole &= find_answer(root, paths[i], &ret_exist[i]);
	json_object_put(root);
	return is_whole ||
	       why_fail(why, "its pcsd does not report whether files exist");
}

/*
 * Writes curl's options for this host into a file in memory, and returns its
 * descriptor or -1. The token must not be a command-line argument, which every
 * user could read.
 */
static int
store_options(const struct pcsd_host *host)
{
	bool is_v6 = strchr(host->address, ':') != NULL;
	g_autofree char *text = g_strdup_printf(
	    "url = \"https://%s%s%s:%u/remote/check_sbd\"\ncookie = \"token=%s\"\n",
	    is_v6 ? "[" : "", host->address, is_v6 ? "]" : "", host->port,
	    host->token);
	int fd = tool_make_input(text, NULL);

	explicit_bzero(text, strlen(text));
	return fd;
}

/*
 * Like pcs, this function does not verify pcsd's certificate, which is
 * self-signed.
 */
bool
pcsd_files_exist(const char *node, const char *const paths[], bool ret_exist[],
    struct why *why)
{
	static char field[4 * PATH_MAX] = FIELD;
	struct json json =
	    json_begin(field + strlen(FIELD), sizeof(field) - strlen(FIELD));
	static struct run curl;
	struct pcsd_host host;
	SCOPED_FD fd = -1;

	if (!pcsd_host_read(node, &host))
		return why_fail(why, "pcs has no token for it");
	json_open(&json, NULL, '[');
	for (size_t i = 0; paths[i] != NULL; i++)
		json_text(&json, NULL, paths[i]);
	json_close(&json, ']');
	fd = json.out.ok ? store_options(&host) : -1;
	explicit_bzero(&host, sizeof(host));
	if (fd < 0)
		return why_fail(
		    why, "the request to its pcsd cannot be written");
	curl = (struct run){ .argv = TEXT_LIST("curl", "--disable", "--silent",
				 "--show-error", "--fail", "--insecure",
				 "--globoff", "--noproxy", "*", "--config", "-",
				 "--data-urlencode", field),
		.input_fd = fd,
		.deadline = moment_after(moment_now(), REPLY_MS) };
	return run(&curl, why) &&
	       pcsd_files_parse(curl.output, paths, ret_exist, why);
}

#define OUTPUT_MAX 131072

char *
pcsd_ask(const char *const argv[])
{
	static char output[OUTPUT_MAX];
	static struct run tool;
	struct why why;

	output[0] = '\0';
	(void)tool_run_into(argv, moment_after(moment_now(), REPLY_MS), &tool,
	    output, sizeof(output), &why);
	return output;
}

/*
 * pcs --debug shows the connection to each node as curl does: "*" begins
 * information about the connection, and "<" a header of the reply.
 */
#define REPLY "Communication debug info for calling: https://"
#define DATE  "(?i)^< Date: (.*)"
/* The host name in a certificate that pcsd has generated. The subject of an
 * administrator's own certificate need not be the host name. */
#define SUBJECT "^\\*.*subject: (?=.*O=pcsd).*?CN=([^.,; \r\n]*)"

/*
 * Finds the node to which a URL refers, such as
 * "10.0.0.12:2224/remote/check_auth" or "[fd00::12]:2224/...".
 */
static struct create_pcsd *
find_node(const char *url, struct create_facts *facts)
{
	bool is_v6 = url[0] == '[';
	const char *address = FORMATTED(
	    "%.*s", (int)strcspn(url + is_v6, is_v6 ? "]" : ":/"), url + is_v6);

	for (unsigned i = 0; i < facts->nnodes; i++)
		for (unsigned a = 0; a < facts->nodes[i].naddresses; a++)
			if (items_same(facts->nodes[i].addresses[a], address))
				return &facts->pcsd[i];
	return NULL;
}

void
pcsd_status_parse(const char *output, int64_t now, struct create_facts *facts)
{
	struct create_pcsd *pcsd = NULL;
	struct text_line at;

	while (text_next_line(&output, &at)) {
		g_autofree char *line = g_strndup(at.at, at.length);
		g_autofree char *name = host_match(SUBJECT, line);
		g_autofree char *date = host_match(DATE, line);
		struct tm tm = { .tm_isdst = 0 };

		if (g_str_has_prefix(line, REPLY))
			pcsd = find_node(line + strlen(REPLY), facts);
		else if (pcsd != NULL && name != NULL)
			g_strlcpy(pcsd->hostname, name, sizeof(pcsd->hostname));
		else if (pcsd != NULL && date != NULL &&
			 strptime(date, "%a, %d %b %Y %H:%M:%S GMT", &tm) !=
			     NULL)
			pcsd->ahead_s = (int64_t)timegm(&tm) - now;
		explicit_bzero(line, at.length); /* it may contain a token */
	}
}

void
pcsd_status_query(struct create_facts *facts)
{
	const char *argv[OPERANDS_MAX + 5] = { "pcs", "--debug", "pcsd",
		"status" };
	int64_t begun = time(NULL), ended;
	char *output;

	for (unsigned i = 0; i < facts->nnodes; i++)
		argv[4 + i] = facts->nodes[i].name;
	/* pcs fails if a node is offline, but still prints the status of all
	 * nodes. */
	output = pcsd_ask(argv);
	facts->is_authorised = true;
	for (unsigned i = 0; i < facts->nnodes; i++)
		facts->is_authorised &=
		    strstr(output,
			FORMATTED("%s: Online", facts->nodes[i].name)) != NULL;
	ended = time(NULL);
	pcsd_status_parse(output, ended, facts);
	/*
	 * A node may have replied at any time while pcs ran, so a clock that
	 * seems behind by no more than that duration counts as correct.
	 */
	for (unsigned i = 0; i < facts->nnodes; i++)
		if (facts->pcsd[i].ahead_s < 0 &&
		    facts->pcsd[i].ahead_s >= begun - ended)
			facts->pcsd[i].ahead_s = 0;
	/* Wipe the output, because it contains the tokens for pcsd. */
	explicit_bzero(output, OUTPUT_MAX);
}

#define USUAL_DATADIR USUAL_DIRECTORY "/db"
#define BITS          32
/*
 * A number that other nodes read through pcsd is stored as empty files: one for
 * each bit that is set, and one more that shows that the number is complete.
 */
#define FILES (BITS + 1)

/* The file for one bit of the number about a subject, such as GAUSSHOME. */
#define BIT_PATH(subject, bit)                                                 \
	PATH_OF(PCSD_MARKS "/%08x.%u", fingerprint_hash(subject), bit)

static bool
write_mark(const char *path)
{
	SCOPED_FD fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	return fd >= 0;
}

static void
write_number(const char *subject, uint32_t number)
{
	for (unsigned bit = 0; bit < FILES; bit++)
		if ((bit == BITS || (number >> bit & 1) != 0) &&
		    !write_mark(BIT_PATH(subject, bit)))
			return;
}

static void
write_denials(const struct prepare_facts *facts)
{
	if (facts->trial.gausshome[0] != '\0')
		(void)write_mark(PCSD_MARKS_DENIAL(facts->trial.gausshome));
	if (create_observe_rights(USUAL_DIRECTORY "/" CREATE_UNFINISHED,
		facts->owner) != RIGHTS_SUFFICE)
		(void)write_mark(PCSD_MARKS_DENIAL(USUAL_DIRECTORY));
	DIRECTORY_EACH (entry, USUAL_DIRECTORY) {
		const char *path = PATH_OF(USUAL_DIRECTORY "/%s", entry.name);

		if (entry.name[0] != '.' &&
		    create_observe_rights(path, facts->owner) != RIGHTS_SUFFICE)
			(void)write_mark(PCSD_MARKS_DENIAL(path));
	}
}

void
pcsd_marks_write(const char *gausshome, const struct prepare_facts *facts,
    unsigned watchdog_s)
{
	struct statvfs fs;

	(void)g_mkdir_with_parents(PCSD_MARKS, 0700);
	(void)tree_empty(PCSD_MARKS);
	write_denials(facts);
	write_number(gausshome, facts->release);
	write_number(WATCHDOG_DEFAULT, watchdog_s);
	if (statvfs(USUAL_DATADIR, &fs) == 0 ||
	    statvfs(USUAL_DIRECTORY, &fs) == 0) {
		uint64_t mb = (uint64_t)fs.f_bavail * fs.f_frsize >> 20;

		/* Store 1 MB for a full disk, because 0 means unknown. */
		write_number(USUAL_DATADIR,
		    mb > UINT32_MAX ? UINT32_MAX : (uint32_t)mb + (mb == 0));
	}
}

/* Fills in the first FILES paths. The caller's own may follow, and are asked
 * for in the same request. */
static bool
read_number(const char *node, const char *subject, char *paths[],
    bool ret_exist[], uint32_t *ret_number, struct why *why)
{
	*ret_number = 0;
	for (unsigned bit = 0; bit < FILES; bit++)
		paths[bit] = g_strdup(BIT_PATH(subject, bit));
	if (!pcsd_files_exist(node, (const char *const *)paths, ret_exist, why))
		return false;
	for (unsigned bit = 0; bit < BITS && ret_exist[BITS]; bit++)
		*ret_number |= (uint32_t)ret_exist[bit] << bit;
	return true;
}

uint32_t
pcsd_marks_read(const char *node, const char *directory)
{
	g_auto(GStrv) paths = g_new0(char *, FILES + 1);
	bool exist[FILES];
	uint32_t number;
	struct why why;

	(void)read_number(node, directory, paths, exist, &number, &why);
	return number;
}

bool
pcsd_marks_read_watchdog(const char *node, bool *ret_has_device,
    unsigned *ret_watchdog_s, struct why *why)
{
	enum { NPATHS = FILES + WATCHDOG_DEVICES_MAX + 1 };
	g_auto(GStrv) paths = g_new0(char *, NPATHS + 1);
	bool exist[NPATHS];

	for (unsigned i = 0; i < WATCHDOG_DEVICES_MAX; i++)
		paths[FILES + i] = g_strdup_printf(WATCHDOG_DEFAULT "%u", i);
	paths[NPATHS - 1] = g_strdup(WATCHDOG_DEFAULT);
	if (!read_number(
		node, WATCHDOG_DEFAULT, paths, exist, ret_watchdog_s, why))
		return false;
	*ret_has_device = false;
	for (unsigned i = FILES; i < NPATHS; i++)
		*ret_has_device |= exist[i];
	return true;
}
