/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/quorum_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/check/quorum_cause.h"
#include "lib/run.h"
#include "lib/why.h"

#define DIRECTORY "/etc/corosync"
#define NEW_FILE  QUORUM_FILE ".gaussha-new"

static bool
fail(struct why *why, const char *what, const char *path)
{
	return why_fail(
	    why, "%s cannot be %s: %s", path, what, strerror(errno));
}

bool
quorum_file_lock(struct why *why)
{
	int fd = open(DIRECTORY, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd < 0)
		return fail(why, "opened", DIRECTORY);
	if (flock(fd, LOCK_EX | LOCK_NB) == 0)
		return true;
	why_set(why,
	    "another gaussha command that changes corosync.conf is running on this node, or waits for confirmation");
	close(fd);
	return false;
}

bool
quorum_file_read(char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	int fd = open(QUORUM_FILE, O_RDONLY | O_CLOEXEC);
	ssize_t n, total = 0;

	if (fd < 0)
		return fail(why, "read", QUORUM_FILE);
	do {
		n = read(fd, ret_text + total,
		    (size_t)(COROSYNC_CONF_MAX - 1 - total));
		total += n > 0 ? n : 0;
	} while (n > 0);
	close(fd);
	if (n < 0)
		return fail(why, "read", QUORUM_FILE);
	ret_text[total] = '\0';
	if (total < COROSYNC_CONF_MAX - 1 && strlen(ret_text) == (size_t)total)
		return true;
	return why_fail(why, "%s is too long, or not a text file", QUORUM_FILE);
}

/* Writes the new file, with the owner and permissions of the old one. */
static bool
write_new_file(const char *text, struct why *why)
{
	size_t n = strlen(text);
	struct stat before;
	bool good;
	int fd;

	(void)unlink(NEW_FILE);
	fd = open(NEW_FILE, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return fail(why, "written", NEW_FILE);
	good = stat(QUORUM_FILE, &before) == 0 &&
	       write(fd, text, n) == (ssize_t)n &&
	       fchown(fd, before.st_uid, before.st_gid) == 0 &&
	       fchmod(fd, before.st_mode & 07777) == 0 && fsync(fd) == 0;
	if (!good)
		(void)fail(why, "written", NEW_FILE);
	close(fd);
	return good;
}

static bool
sync_directory(void)
{
	int fd = open(DIRECTORY, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	bool good = fd >= 0 && fsync(fd) == 0;

	if (fd >= 0)
		close(fd);
	return good;
}

/* Renames the new file to corosync.conf.  Hard-links the old file to its backup
 * name first, so that corosync.conf exists at all times. */
static bool
put_in_place(struct why *why)
{
	if (unlink(QUORUM_FILE_BACKUP) != 0 && errno != ENOENT)
		return fail(why, "replaced", QUORUM_FILE_BACKUP);
	if (link(QUORUM_FILE, QUORUM_FILE_BACKUP) != 0)
		return fail(why, "kept", QUORUM_FILE);
	if (rename(NEW_FILE, QUORUM_FILE) != 0 || !sync_directory())
		return fail(why, "replaced", QUORUM_FILE);
	return true;
}

#define TEST_MS 15000

static struct run test;

/* Runs corosync with another configuration file.  Corosync 3 takes its path
 * from the option -c, corosync 2 from an environment variable. */
static bool
run_test(const char *const argv[], const char *path, struct why *why)
{
	char variable[512];
	const char *const env[] = { "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
		variable, NULL };

	snprintf(
	    variable, sizeof(variable), "COROSYNC_MAIN_CONFIG_FILE=%s", path);
	test = (struct run){ .argv = argv,
		.env = env,
		.deadline = moment_after(moment_now(), TEST_MS) };
	return run(&test, why);
}

static bool
is_version_2(void)
{
	return strstr(test.output, "invalid option") != NULL;
}

/* Has corosync test a new configuration file, which must be in the directory of
 * corosync.conf, because corosync reads further files from there.  Does not
 * find errors that only votequorum reports when it starts. */
static bool
passes_test(const char *path, struct why *why)
{
	const char *const version_3[] = { "corosync", "-c", path, "-t", NULL };
	const char *const version_2[] = { "corosync", "-t", NULL };
	char words[WHY_MAX / 2];

	if (run_test(version_3, path, why) ||
	    (is_version_2() && run_test(version_2, path, why)))
		return true;
	if (test.exit_status < 0 || is_version_2())
		why_prefix(why,
		    "the new corosync.conf is not installed, because corosync -t could not test it");
	else if (quorum_cause_find(test.output, words, sizeof(words)))
		why_set(why,
		    "corosync does not accept the new corosync.conf: %s",
		    words);
	else
		why_set(why,
		    "corosync does not accept the new corosync.conf: corosync -t exited with status %d, and only its log has the reason",
		    test.exit_status);
	return false;
}

bool
quorum_file_replace(const char *text, struct why *why)
{
	if (write_new_file(text, why) && passes_test(NEW_FILE, why) &&
	    put_in_place(why))
		return true;
	(void)unlink(NEW_FILE);
	return false;
}
