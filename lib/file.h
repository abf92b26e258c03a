/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * file.h - paths, descriptors and the entries of directories.
 *
 * Failures set errno, as the system calls do. What is declared SCOPED_* is
 * closed when its block is left, which does not change errno.
 */
#ifndef LIB_FILE_H
#define LIB_FILE_H

#include <dirent.h>
#include <limits.h>
#include <stdbool.h>
#include <sys/stat.h>
#include <sys/types.h>

#include "lib/moment.h"

/* Formats a path, which is valid until the end of the enclosing block. One that
 * does not fit is still too long for every system call. */
#define PATH_OF(...) file_path((char[PATH_MAX + 1]){ "" }, __VA_ARGS__)

char *file_path(char ret_path[PATH_MAX + 1], const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Returns the part of the path after its last slash. Pure. */
const char *file_basename(const char *path);

#define SCOPED_FD __attribute__((cleanup(file_close))) int

/* Closes the descriptor unless it is negative, and sets it to -1. */
void file_close(int *fd);

int file_open_dir(const char *path);
bool file_write_all(int fd, const void *bytes, size_t size);

/* Reads to the end, and adds a NUL. Returns the length or -errno, and -EFBIG if
 * the content does not fit. */
ssize_t file_read_all(int fd, char *ret_text, size_t size);

/* As file_read_all(), for a file that no user can replace, such as one of the
 * kernel. */
ssize_t file_read(const char *path, char *ret_text, size_t size);

/* As read(), but returns -1 at the deadline. */
ssize_t file_read_until(
    int fd, struct moment deadline, void *ret_bytes, size_t size);

/* Reads the last size - 1 bytes as a string. Refuses links and special files.
 */
bool file_read_tail(
    const char *path, char *ret_text, size_t size, struct stat *ret_st);

/* Returns false and sets "" if the path is no link. */
bool file_read_link(const char *path, char ret_target[PATH_MAX]);

/* Renames a file, and flushes the directory of its new name. */
bool file_rename_durably(const char *from, const char *to);

/* Reads the entries of a directory, except "." and "..". It allocates no
 * memory, so a signal handler may use it. */
struct file_listing {
	int fd;
	int error; /* errno if the directory could not be opened or read */
	/* The present entry. */
	const char *name;
	unsigned char type; /* d_type of readdir(3) */
	int number; /* the value of a name that has only digits, otherwise -1 */
	long at, end;
	_Alignas(struct dirent64) char entries[8192];
};

#define SCOPED_LISTING                                                         \
	__attribute__((cleanup(file_list_end))) struct file_listing

struct file_listing file_list(const char *path);
bool file_list_next(struct file_listing *listing);
void file_list_end(struct file_listing *listing);

/* Skips the entries without a number. */
bool file_list_next_number(struct file_listing *listing);

/* A loop over a directory. One that cannot be read counts as empty. */
#define DIRECTORY_EACH(entry, path)                                            \
	for (SCOPED_LISTING entry = file_list(path); file_list_next(&entry);)

#endif
