/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/debian_example.h"

#include <string.h>

#include "cli/settings.h"
#include "gauss/files/small_file.h"

#define CONF_MAX 65536

bool
debian_example_is(const char *text)
{
	static struct settings corosync;
	const char *address;

	if (!settings_of_file(text, &corosync) ||
	    settings_find(&corosync, "nodelist.node.1.ring0_addr") != NULL)
		return false;
	address = settings_find(&corosync, "nodelist.node.0.ring0_addr");
	return address != NULL && strcmp(address, "127.0.0.1") == 0;
}

bool
debian_example_exists(void)
{
	static char text[CONF_MAX];

	return small_file_read(
		   "/etc/corosync", "corosync.conf", text, sizeof(text)) > 0 &&
	       debian_example_is(text);
}
