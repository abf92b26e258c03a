/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/pcsd_files.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cli/json_read.h"
#include "cli/setup/pcsd_host.h"
#include "lib/json.h"
#include "lib/run.h"
#include "lib/why.h"

#define FIELD "device_list="

static bool
find_answer(const struct json_value *root, const char *path, bool *ret_exists)
{
	const struct json_value *file = json_read_first(root, "device_list");
	const struct json_value *exists;

	while (file != NULL && strcmp(json_read_text(file, "path"), path) != 0)
		file = file->next;
	exists = json_read_member(file, "exist");
	*ret_exists = json_read_flag(file, "exist");
	return exists != NULL && exists->kind == JSON_FLAG;
}

bool
pcsd_files_parse(const char *reply, const char *const paths[], bool ret_exist[],
    struct why *why)
{
	struct json_document document;
	bool is_whole = json_read_open(reply, strlen(reply), &document, why);

	if (is_whole) {
		for (size_t i = 0; paths[i] != NULL; i++)
			is_whole &=
			    find_answer(document.root, paths[i], &ret_exist[i]);
		json_read_close(&document);
	}
	if (!is_whole)
		why_set(why, "its pcsd does not report whether files exist");
	return is_whole;
}

/* Returns curl's options for this host in an unnamed file, or -1.  The token
 * must not be an argument, which every user could read. */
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

static bool
write_field(const char *const paths[], char *ret_field, size_t size)
{
	struct json json =
	    json_begin(ret_field + strlen(FIELD), size - strlen(FIELD));

	memcpy(ret_field, FIELD, strlen(FIELD));
	json_open(&json, NULL, '[');
	for (size_t i = 0; paths[i] != NULL; i++)
		json_text(&json, NULL, paths[i]);
	json_close(&json, ']');
	return json.ok;
}

/* Like pcs, does not verify the certificate, which pcsd has signed itself. */
bool
pcsd_files_exist(const char *node, const char *const paths[], bool ret_exist[],
    struct why *why)
{
	static char field[2 * PATH_MAX];
	static const char *const argv[] = { "curl", "--disable", "--silent",
		"--show-error", "--fail", "--insecure", "--globoff",
		"--noproxy", "*", "--config", "-", "--data-urlencode", field,
		NULL };
	static struct run curl;
	struct pcsd_host host;
	bool is_answered;
	int fd;

	if (!pcsd_host_read(node, &host)) {
		why_set(why, "pcs has no token for it");
		return false;
	}
	fd = write_field(paths, field, sizeof(field)) ? store_options(&host)
						      : -1;
	explicit_bzero(&host, sizeof(host));
	if (fd < 0) {
		why_set(why, "the request to its pcsd cannot be written");
		return false;
	}
	curl = (struct run){ .argv = argv,
		.input_fd = fd,
		.deadline = moment_after(moment_now(), PCSD_HOST_REPLY_MS) };
	is_answered = run(&curl, why);
	close(fd);
	return is_answered &&
	       pcsd_files_parse(curl.output, paths, ret_exist, why);
}
