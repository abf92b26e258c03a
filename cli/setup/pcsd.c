/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/pcsd.h"

#include <dirent.h>
#include <fcntl.h>
#include <glib.h>
#include <glob.h>
#include <inttypes.h>
#include <json-c/json.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "cli/check/check_host.h"
#include "cli/check/findings.h"
#include "cli/cluster/json_table.h"
#include "cli/items.h"
#include "cli/setup/plan_host.h"
#include "cli/setup/prepare_observe.h"
#include "cli/tool.h"
#include "fencing/decide_watchdog.h"
#include "gauss/files/small_file.h"
#include "gauss/settings/fingerprint.h"
#include "lib/json.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/files.h"

#define FILE_MAX (256 * 1024)
#define LETTERS  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

/* Accepts only characters that need no quoting in a request. */
static bool
copy_checked(const char *text, const char *allowed, char *ret_text, size_t size)
{
	size_t n = strlen(text);

	snprintf(ret_text, size, "%s", text);
	return n > 0 && n < size && strspn(text, allowed) == n;
}

/*
 * Returns the member of a JSON object, or NULL unless it exists and has this
 * type. "object" may be NULL.
 */
static struct json_object *
member(struct json_object *object, const char *key, enum json_type type)
{
	struct json_object *value;

	return json_object_object_get_ex(object, key, &value) &&
		       json_object_is_type(value, type)
		   ? value
		   : NULL;
}

static const char *
member_text(struct json_object *object, const char *key)
{
	struct json_object *value = member(object, key, json_type_string);

	return value == NULL ? "" : json_object_get_string(value);
}

/*
 * Returns an element of a JSON list, or NULL if the index is beyond its end or
 * there is no such list.
 */
static struct json_object *
element(struct json_object *object, const char *key, size_t i)
{
	struct json_object *list = member(object, key, json_type_array);

	return list == NULL ? NULL : json_object_array_get_idx(list, i);
}

bool
pcsd_host_parse(const char *text, const char *node, struct pcsd_host *ret_host)
{
	struct why why;
	struct json_object *root = json_table_parse_tree(text, &why);
	struct json_object *host =
	    member(member(root, "known_hosts", json_type_object), node,
		json_type_object);
	struct json_object *destination = element(host, "dest_list", 0);
	int64_t port =
	    json_object_get_int64(member(destination, "port", json_type_int));
	bool is_usable =
	    port > 0 && port <= UINT16_MAX &&
	    copy_checked(member_text(destination, "addr"), LETTERS ".:-_",
		ret_host->address, sizeof(ret_host->address)) &&
	    copy_checked(member_text(host, "token"), LETTERS "+/=-_",
		ret_host->token, sizeof(ret_host->token));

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
		file = element(root, "device_list", i++);
	while (file != NULL && strcmp(member_text(file, "path"), path) != 0);
	exists = member(file, "exist", json_type_boolean);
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
	if (!is_whole)
		why_set(why, "its pcsd does not report whether files exist");
	return is_whole;
}

/*
 * Writes curl's options for this host into a file in memory, and returns its
 * descriptor or -1. The token must not be a command-line argument, which every
 * user could read.
 */
static int
store_options(const struct pcsd_host *host)
{
	int fd = memfd_create("pcsd", MFD_CLOEXEC);
	bool is_v6 = strchr(host->address, ':') != NULL;

	if (fd < 0)
		return -1;
	if (dprintf(fd,
		"url = \"https://%s%s%s:%u/remote/check_sbd\"\ncookie = \"token=%s\"\n",
		is_v6 ? "[" : "", host->address, is_v6 ? "]" : "", host->port,
		host->token) > 0 &&
	    lseek(fd, 0, SEEK_SET) == 0)
		return fd;
	close(fd);
	return -1;
}

/*
 * Like pcs, this function does not verify pcsd's certificate, which is
 * self-signed.
 */
bool
pcsd_files_exist(const char *node, const char *const paths[], bool ret_exist[],
    struct why *why)
{
	static char list[4 * PATH_MAX];
	struct json json = json_begin(list, sizeof(list));
	g_autofree char *field = NULL;

	static struct run curl;
	struct pcsd_host host;
	bool is_answered;
	int fd;

	if (!pcsd_host_read(node, &host))
		return why_fail(why, "pcs has no token for it");
	json_open(&json, NULL, '[');
	for (size_t i = 0; paths[i] != NULL; i++)
		json_text(&json, NULL, paths[i]);
	json_close(&json, ']');
	field = g_strconcat("device_list=", list, NULL);
	fd = json.ok ? store_options(&host) : -1;
	explicit_bzero(&host, sizeof(host));
	if (fd < 0)
		return why_fail(
		    why, "the request to its pcsd cannot be written");
	curl = (struct run){ .argv = (const char *const[]){ "curl", "--disable",
				 "--silent", "--show-error", "--fail",
				 "--insecure", "--globoff", "--noproxy", "*",
				 "--config", "-", "--data-urlencode", field,
				 NULL },
		.input_fd = fd,
		.deadline = moment_after(moment_now(), PCSD_HOST_REPLY_MS) };
	is_answered = run(&curl, why);
	close(fd);
	return is_answered &&
	       pcsd_files_parse(curl.output, paths, ret_exist, why);
}

#define OUTPUT_MAX 131072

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
	char address[64];

	snprintf(address, sizeof(address), "%.*s",
	    (int)strcspn(url + is_v6, is_v6 ? "]" : ":/"), url + is_v6);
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
	static char output[OUTPUT_MAX];
	static struct run tool;
	int64_t begun = time(NULL), ended;
	struct why why;

	for (unsigned i = 0; i < facts->nnodes; i++)
		argv[4 + i] = facts->nodes[i].name;
	/* pcs fails if a node is offline, but still prints the status of all
	 * nodes. */
	(void)tool_run_into(argv,
	    moment_after(moment_now(), PCSD_HOST_REPLY_MS), &tool, output,
	    sizeof(output), &why);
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
	explicit_bzero(output, sizeof(output));
}

#define PARENT        "/var/lib/gaussha"
#define DIRECTORY     PARENT "/" STATE_FILE_PREPARED
#define USUAL_DATADIR USUAL_DIRECTORY "/db"
#define BITS          32
/*
 * A number that other nodes read through pcsd is stored as empty files: one for
 * each bit that is set, and one more that shows that the number is complete.
 */
#define FILES (BITS + 1)

/*
 * Returns the path of the file for one bit of a stored number. "subject" is the
 * directory that the number describes, such as GAUSSHOME.
 */
static char *
format_path(const char *subject, unsigned bit)
{
	return g_strdup_printf(
	    DIRECTORY "/%08" PRIx32 ".%u", fingerprint_hash(subject), bit);
}

/* Creates an empty file, and frees its path. */
static bool
write_mark(char *path)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	g_free(path);
	return fd >= 0 && close(fd) == 0;
}

static void
write_number(const char *subject, uint32_t number)
{
	for (unsigned bit = 0; bit < FILES; bit++)
		if ((bit == BITS || (number >> bit & 1) != 0) &&
		    !write_mark(format_path(subject, bit)))
			return;
}

char *
pcsd_marks_denial(const char *directory)
{
	return g_strdup_printf(
	    DIRECTORY "/%08" PRIx32 ".denied", fingerprint_hash(directory));
}

static void
write_denials(const struct prepare_facts *facts)
{
	glob_t found = { 0 };

	if (facts->trial.gausshome[0] != '\0')
		(void)write_mark(pcsd_marks_denial(facts->trial.gausshome));
	if (create_observe_rights(USUAL_DIRECTORY "/" CREATE_UNFINISHED,
		facts->owner) != RIGHTS_SUFFICE)
		(void)write_mark(pcsd_marks_denial(USUAL_DIRECTORY));
	(void)glob(USUAL_DIRECTORY "/*", 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++)
		if (create_observe_rights(found.gl_pathv[i], facts->owner) !=
		    RIGHTS_SUFFICE)
			(void)write_mark(pcsd_marks_denial(found.gl_pathv[i]));
	globfree(&found);
}

void
pcsd_marks_write(const char *gausshome, const struct prepare_facts *facts,
    unsigned watchdog_s)
{
	const struct dirent *entry;
	struct statvfs fs;
	DIR *directory;

	(void)mkdir(PARENT, 0700);
	(void)mkdir(DIRECTORY, 0700);
	directory = opendir(DIRECTORY);
	if (directory == NULL)
		return;
	while ((entry = readdir(directory)) != NULL)
		(void)unlinkat(dirfd(directory), entry->d_name, 0);
	closedir(directory);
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

static uint32_t
decode_number(const bool exist[FILES])
{
	uint32_t number = 0;

	for (unsigned bit = 0; bit < BITS; bit++)
		number |= (uint32_t)exist[bit] << bit;
	return exist[BITS] ? number : 0;
}

struct pcsd_marks
pcsd_marks_read(const char *node, const char *gausshome, const char *datadir)
{
	g_auto(GStrv) paths = g_new0(char *, 2 * FILES + 1);
	bool exist[2 * FILES];
	struct why why;

	for (unsigned i = 0; i < 2 * FILES; i++)
		paths[i] =
		    format_path(i < FILES ? gausshome : datadir, i % FILES);
	if (!pcsd_files_exist(node, (const char *const *)paths, exist, &why))
		return (struct pcsd_marks){ 0, 0 };
	return (struct pcsd_marks){ decode_number(exist),
		decode_number(exist + FILES) };
}

bool
pcsd_marks_read_watchdog(const char *node, bool *ret_has_device,
    unsigned *ret_watchdog_s, struct why *why)
{
	enum { NPATHS = FILES + WATCHDOG_DEVICES_MAX + 1 };
	g_auto(GStrv) paths = g_new0(char *, NPATHS + 1);
	bool exist[NPATHS];

	for (unsigned i = 0; i < NPATHS - 1; i++)
		paths[i] = i < FILES ? format_path(WATCHDOG_DEFAULT, i)
				     : g_strdup_printf(
					   WATCHDOG_DEFAULT "%u", i - FILES);
	paths[NPATHS - 1] = g_strdup(WATCHDOG_DEFAULT);
	if (!pcsd_files_exist(node, (const char *const *)paths, exist, why))
		return false;
	*ret_watchdog_s = decode_number(exist);
	*ret_has_device = false;
	for (unsigned i = FILES; i < NPATHS; i++)
		*ret_has_device |= exist[i];
	return true;
}
