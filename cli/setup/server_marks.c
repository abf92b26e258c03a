/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/server_marks.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "cli/setup/pcsd_files.h"
#include "cli/setup/usual_owner.h"
#include "gauss/files/likeness.h"
#include "lib/why.h"

#define PARENT        "/var/lib/gaussha"
#define DIRECTORY     PARENT "/prepared"
#define USUAL_DATADIR USUAL_DIRECTORY "/db"
#define BITS          32
/* One more file follows the bits, and shows that they are complete. */
#define FILES    (BITS + 1)
#define MARK_MAX 64

/* subject: the directory that the number describes. */
static void
format_path(const char *subject, unsigned bit, char ret_path[MARK_MAX])
{
	snprintf(ret_path, MARK_MAX, DIRECTORY "/%08" PRIx32 ".%u",
	    likeness_mark(subject), bit);
}

static void
write_number(const char *subject, uint32_t number)
{
	char path[MARK_MAX];

	for (unsigned bit = 0; bit < FILES; bit++) {
		int fd;

		if (bit < BITS && (number >> bit & 1) == 0)
			continue;
		format_path(subject, bit, path);
		fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
		if (fd < 0)
			return;
		close(fd);
	}
}

void
server_marks_write(const char *gausshome, uint32_t release)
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
	write_number(gausshome, release);
	if (statvfs(USUAL_DATADIR, &fs) == 0 ||
	    statvfs(USUAL_DIRECTORY, &fs) == 0) {
		uint64_t mb = (uint64_t)fs.f_bavail * fs.f_frsize >> 20;

		/* A full disk must not count as unknown. */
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

struct server_marks
server_marks_read(const char *node, const char *gausshome, const char *datadir)
{
	char texts[2 * FILES][MARK_MAX];
	const char *paths[2 * FILES + 1] = { NULL };
	bool exist[2 * FILES];
	struct why why;

	for (unsigned i = 0; i < 2 * FILES; i++) {
		format_path(
		    i < FILES ? gausshome : datadir, i % FILES, texts[i]);
		paths[i] = texts[i];
	}
	if (!pcsd_files_exist(node, paths, exist, &why))
		return (struct server_marks){ 0, 0 };
	return (struct server_marks){ decode_number(exist),
		decode_number(exist + FILES) };
}
