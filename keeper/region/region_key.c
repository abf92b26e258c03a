/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/region/region_key.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "keeper/region/region_signature.h"
#include "lib/background_task.h"
#include "lib/log.h"
#include "lib/wire.h"

#define RELOAD_MS 5000
/* FIPS mode refuses a key of less than 112 bits. */
#define SECRET_LEAST 16
#define SECRET_MAX   4096
#define BOM          "\xef\xbb\xbf"
#define MARK_TEXT    "Notices of the other region must be signed.\n"

static struct {
	char directory[PATH_MAX];
	struct background_task task;
	struct region_key *result; /* shared with the task */
	struct region_key *target; /* NULL: the result is not wanted */
	bool sets_mark;
} us;

/* Returns the length, or -1. */
static ssize_t
read_secret(
    int fd, const char *path, char ret_secret[SECRET_MAX + 1], struct why *why)
{
	struct stat about;
	ssize_t n = -1;

	if (fd < 0 || fstat(fd, &about) != 0)
		why_set(why, "%s cannot be read: %s", path, strerror(errno));
	else if (!S_ISREG(about.st_mode))
		why_set(why, "%s is not a regular file", path);
	else if (about.st_uid != geteuid())
		why_set(why, "%s does not belong to root", path);
	else if ((about.st_mode & (S_IRWXG | S_IRWXO)) != 0)
		why_set(why, "%s is open to other users than root (mode %04o)",
		    path, (unsigned)about.st_mode & 07777);
	else if ((n = read(fd, ret_secret, SECRET_MAX + 1)) < 0)
		why_set(why, "reading %s fails: %s", path, strerror(errno));
	return n;
}

/* A key may be text. What an editor adds at its ends does not count. */
static const char *
trim_secret(const char *secret, size_t *n)
{
	if (*n >= strlen(BOM) && memcmp(secret, BOM, strlen(BOM)) == 0) {
		secret += strlen(BOM);
		*n -= strlen(BOM);
	}
	while (*n > 0 && isspace((unsigned char)secret[*n - 1]))
		--*n;
	return secret;
}

static enum region_key_state
read_key(const char *path, uint8_t ret_bytes[SHA256_BYTES], struct why *why)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	enum region_key_state state = REGION_KEY_UNFIT;
	char content[SECRET_MAX + 1];
	const char *secret;
	ssize_t length;
	size_t n;

	if (fd < 0 && errno == ENOENT) {
		why_set(why, "%s is missing", path);
		return REGION_KEY_MISSING;
	}
	length = read_secret(fd, path, content, why);
	if (fd >= 0)
		close(fd);
	if (length < 0)
		return state;
	n = (size_t)length;
	secret = trim_secret(content, &n);
	if (n < SECRET_LEAST || length > SECRET_MAX)
		why_set(why, "%s must have %d to %d bytes", path, SECRET_LEAST,
		    SECRET_MAX);
	else if (!region_signature_key(secret, n, ret_bytes))
		why_set(why, "OpenSSL makes no HMAC-SHA256 with %s", path);
	else
		state = REGION_KEY_GOOD;
	explicit_bzero(content, sizeof(content));
	return state;
}

void
region_key_load(const char *path, const char *database, bool sets_mark,
    struct region_key *ret_key)
{
	char name[WIRE_NAME_MAX + sizeof(REGION_KEY_MARK)];
	char mark[sizeof(us.directory) + sizeof(name)];
	struct stat about;
	int error;

	memset(ret_key, 0, sizeof(*ret_key));
	ret_key->state = read_key(path, ret_key->bytes, &ret_key->flaw);
	snprintf(name, sizeof(name), "%s" REGION_KEY_MARK, database);
	snprintf(mark, sizeof(mark), "%s/%s", us.directory, name);
	/* A disk that fails must not end the requirement. */
	ret_key->is_marked = lstat(mark, &about) == 0 || errno != ENOENT;
	if (ret_key->is_marked || !sets_mark ||
	    ret_key->state != REGION_KEY_GOOD)
		return;
	ret_key->is_marked = true;
	error =
	    -small_file_write(us.directory, name, MARK_TEXT, strlen(MARK_TEXT));
	if (error != 0)
		why_set(&ret_key->flaw, "%s cannot be written: %s", mark,
		    strerror(error));
}

static bool
load_key_task(const void *database)
{
	region_key_load(REGION_KEY_FILE, database, us.sets_mark, us.result);
	return true;
}

static void
on_key_loaded(void *database)
{
	struct region_key *key = us.target;

	if (key != NULL && us.task.is_done) {
		if (us.result->is_marked && !key->is_marked)
			log_info(
			    "%s: notices of the other region must be signed",
			    (const char *)database);
		if (us.result->flaw.text[0] != '\0' &&
		    strcmp(us.result->flaw.text, key->flaw.text) != 0)
			log_warning("%s: %s", (const char *)database,
			    us.result->flaw.text);
		us.result->read_at = key->read_at;
		*key = *us.result;
	}
	us.target = NULL;
	/* Later children inherit this memory. */
	explicit_bzero(us.result, sizeof(*us.result));
}

void
region_key_review(struct region_key *key, const char *database, bool sets_mark,
    struct moment now)
{
	static char name[WIRE_NAME_MAX];

	if (background_task_is_under_way(&us.task) ||
	    (key->read_at.ms != 0 &&
		moment_between_ms(key->read_at, now) < RELOAD_MS))
		return;
	us.result = background_task_share(us.result, sizeof(*us.result));
	if (us.result == NULL)
		return;
	snprintf(name, sizeof(name), "%s", database);
	key->read_at = now;
	us.target = key;
	/* A mark that could not be stored is tried again. */
	us.sets_mark =
	    sets_mark || (key->is_marked && key->state == REGION_KEY_GOOD &&
			     key->flaw.text[0] != '\0');
	us.task.may_be_left = true;
	background_task_begin(&us.task, load_key_task, name, on_key_loaded, name);
}

void
region_key_forget(struct region_key *key)
{
	if (us.target == key)
		us.target = NULL;
	explicit_bzero(key, sizeof(*key));
}

void
region_key_start(const char *directory)
{
	snprintf(us.directory, sizeof(us.directory), "%s", directory);
}
