/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/secret.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lib/why.h"

#define SECRET_LEAST 16
#define SECRET_MAX   4096

static bool
read_secret(const char *path, unsigned char ret_secret[SECRET_MAX],
    size_t *ret_n, struct why *why)
{
	struct stat about;
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	ssize_t n = -1;

	if (fd >= 0 && fstat(fd, &about) == 0 &&
	    (about.st_mode & S_IRWXO) != 0) {
		why_set(
		    why, "%s may be read by everybody: it is no secret", path);
		close(fd);
		return false;
	}
	if (fd >= 0) {
		n = read(fd, ret_secret, SECRET_MAX);
		close(fd);
	}
	if (n < SECRET_LEAST)
		return why_fail(why,
		    "the nodes share no secret: %s cannot be read (%s)", path,
		    n < 0 ? strerror(errno) : "too short");
	*ret_n = (size_t)n;
	return true;
}

bool
secret_make_key(const char *path,
    bool (*derive)(
	const void *secret, size_t nsecret, uint8_t ret_key[SHA256_BYTES]),
    uint8_t ret_key[SHA256_BYTES], struct why *why)
{
	unsigned char secret[SECRET_MAX];
	size_t n;
	bool has_key = read_secret(path, secret, &n, why);

	if (has_key && !derive(secret, n, ret_key)) {
		why_set(why, "OpenSSL makes no HMAC-SHA256");
		has_key = false;
	}
	/*
	 * Erase the buffer even after a failure: it may hold a secret that was
	 * too short.
	 */
	explicit_bzero(secret, sizeof(secret));
	return has_key;
}
