/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * shell_file.h - reads plain variable assignments from a shell script such as
 * ~/.bashrc.
 *
 * Executes nothing. If a value would require a shell, such as $(...), the
 * variable has no value.
 */
#ifndef GAUSS_FILES_SHELL_FILE_H
#define GAUSS_FILES_SHELL_FILE_H

#include <stdbool.h>
#include <stddef.h>

#define SHELL_VARIABLES_MAX 64
#define SHELL_NAME_MAX      64
#define SHELL_VALUE_MAX     1024

struct shell_variable {
	char name[SHELL_NAME_MAX];
	char value[SHELL_VALUE_MAX]; /* "" if not set or unknown */
};

struct shell_file {
	unsigned nvariables;
	unsigned nfiles; /* files read so far */
	struct shell_variable variables[SHELL_VARIABLES_MAX];
};

/* Reads the file and the files that it sources. home is the value of ~ and
 * $HOME. */
bool shell_file_read(
    const char *path, const char *home, struct shell_file *ret_file);

/* Returns NULL if the variable is not set or its value is unknown. */
const char *shell_file_value(const struct shell_file *file, const char *name);

/* Parses one line. ret_source is the path of the file that the line sources, or
 * "". Exported for the tests. */
void shell_file_take_line(struct shell_file *file, const char *line,
    char ret_source[SHELL_VALUE_MAX]);

#endif
