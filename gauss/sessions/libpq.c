/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/libpq.h"

#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lib/log.h"
#include "lib/text.h"

#define NAME "libpq.so.5"

/* The exit status if libpq cannot be loaded. It equals OCF_ERR_INSTALLED. */
#define NOT_INSTALLED 5

/* Stores a function pointer by memcpy(), because C does not convert void * to
 * one. */
static void
find_symbol(void *library, const char *name, void *ret_call)
{
	void *found = library == NULL ? NULL : dlsym(library, name);

	if (found == NULL) {
		log_error("%s", dlerror());
		exit(NOT_INSTALLED);
	}
	memcpy(ret_call, &found, sizeof(found));
}

const struct libpq *
libpq(void)
{
	static struct libpq calls;
	static void *library;

	if (library != NULL)
		return &calls;
	library = dlopen(NAME, RTLD_NOW | RTLD_LOCAL);
#define CALL(name) find_symbol(library, "PQ" #name, &calls.name)
#include "gauss/sessions/libpq_calls.h"
#undef CALL
	return &calls;
}

void
libpq_forget_environment(void)
{
	char **word = environ, name[64];

	while (word != NULL && *word != NULL) {
		size_t n = strcspn(*word, "=");

		if (!text_starts(*word, "PG") ||
		    !text_copy_part(name, sizeof(name), *word, n)) {
			word++;
			continue;
		}
		/* unsetenv() moves the following entries up, so do not
		 * advance. */
		if (unsetenv(name) != 0)
			return;
	}
}
