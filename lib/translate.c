/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/translate.h"

#include <libintl.h>
#include <stddef.h>

const char *
translate(const char *english)
{
	return english == NULL || english[0] == '\0' ? english
						     : gettext(english);
}

/* glibc allocates nothing for the C locale, so this cannot fail. */
locale_t
translate_pause(void)
{
	return uselocale(newlocale(LC_ALL_MASK, "C", NULL));
}

void
translate_resume(locale_t paused)
{
	(void)uselocale(paused);
}
