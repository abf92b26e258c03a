/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/inquiry.h"
#include "cli/output_directory.h"
#include "cli/status/metrics_text.h"
#include "cli/subcommand.h"
#include "cli/tell.h"
#include "lib/why.h"

/* The output file.  It is written under a temporary name in the same directory
 * and then renamed, so that a collector never reads an incomplete file. */
struct output {
	const char *path;
	char temporary[PATH_MAX];
	int directory;
	FILE *file;
};

static bool
fail(const char *path, struct why *why)
{
	return why_fail(why, "%s: %s", path, strerror(errno));
}

static bool
fail_at_directory(const char *path, struct why *why)
{
	if (errno != ELOOP)
		return fail(path, why);
	return why_fail(why,
	    "%s: a directory above it is a symbolic link that another user may have created: use the path without the link",
	    path);
}

static bool
open_output(const char *path, struct output *output, struct why *why)
{
	const char *name;
	int fd;

	output->path = path;
	if (snprintf(output->temporary, sizeof(output->temporary), "%s.new",
		path) >= (int)sizeof(output->temporary)) {
		errno = ENAMETOOLONG;
		return fail("--output", why);
	}
	output->directory = output_directory_open(path);
	if (output->directory < 0)
		return fail_at_directory(output->temporary, why);
	name = output_directory_name(output->temporary);
	/* The collector may own the directory, and could have placed a link
	 * to another file there.  O_EXCL after unlink() always creates a new
	 * file. */
	(void)unlinkat(output->directory, name, 0);
	fd = openat(output->directory, name,
	    O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
	if (fd < 0)
		return fail(output->temporary, why);
	/* The collector must be able to read the file, regardless of the umask.
	 */
	(void)fchmod(fd, 0644);
	output->file = fdopen(fd, "w");
	if (output->file != NULL)
		return true;
	close(fd);
	return fail(output->temporary, why);
}

static bool
rename_output(struct output *output, struct why *why)
{
	const char *name = output_directory_name(output->temporary);
	bool ok = ferror(output->file) == 0;

	if (fclose(output->file) == 0 && ok &&
	    renameat(output->directory, name, output->directory,
		output_directory_name(output->path)) == 0)
		return true;
	(void)fail(output->path, why);
	(void)unlinkat(output->directory, name, 0);
	return false;
}

/* Writes the file even if the keeper does not answer, because the values of the
 * previous file would look current. */
static int
write_file(const char *path, const struct json_document *document,
    const struct why *error)
{
	struct output output;
	struct why why;

	if (!open_output(path, &output, &why))
		return tell_failure(&why);
	if (document != NULL)
		metrics_text_print(document, output.file);
	else
		metrics_text_print_silence(output.file);
	if (!rename_output(&output, &why))
		return tell_failure(&why);
	return document != NULL ? 0 : tell_failure(error);
}

int
command_metrics(const struct arguments *arguments)
{
	struct json_document document;
	struct why why;
	bool answers = inquiry_document(
	    REQUEST_STATUS, arguments->operand, &document, &why);
	int status = 0;

	if (arguments->output[0] != '\0')
		status = write_file(
		    arguments->output, answers ? &document : NULL, &why);
	else if (answers)
		metrics_text_print(&document, stdout);
	else
		status = tell_failure(&why);
	if (answers)
		json_read_close(&document);
	return status;
}
