/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/prepare/same_password.h"

#include <dlfcn.h>
#include <shadow.h>
#include <stddef.h>
#include <string.h>

#include "cli/plan/password.h"
#include "ocf/why.h"

typedef char *crypt_function(const char *password, const char *setting);

/* The library's version differs between systems, so it is not linked. */
static crypt_function *
find_crypt(void)
{
	void *library = dlopen("libcrypt.so.2", RTLD_NOW);

	if (library == NULL)
		library = dlopen("libcrypt.so.1", RTLD_NOW);
	return library == NULL ? NULL
			       : (crypt_function *)dlsym(library, "crypt");
}

bool
same_password(const char *user, const char *file)
{
	const struct spwd *entry = getspnam(user);
	crypt_function *crypt_it = find_crypt();
	char password[PASSWORD_MAX];
	const char *hash;
	struct why why;

	if (entry == NULL || crypt_it == NULL ||
	    !password_read_file(file, password, &why))
		return false;
	hash = crypt_it(password, entry->sp_pwdp);
	return hash != NULL && strcmp(hash, entry->sp_pwdp) == 0;
}
