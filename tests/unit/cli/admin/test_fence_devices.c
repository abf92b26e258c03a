/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/fence_devices.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "lib/why.h"
#include "ocf/xpath.h"
#include "tests/unit/check.h"

static char xml[8192], input[4096];

static void
read_device(const char *pairs)
{
	snprintf(xml, sizeof(xml),
	    "<primitive id=\"board\" class=\"stonith\" type=\"fence_ipmilan\">"
	    "<instance_attributes id=\"a\">%s</instance_attributes></primitive>",
	    pairs);
}

static bool
is_asked_about(const char *node)
{
	const struct xpath_element *document =
	    xpath_read(xml, strlen(xml), NULL);
	g_autofree char *text = fence_devices_input(document, node);

	(void)xpath_close(document);
	return text != NULL && g_strlcpy(input, text, sizeof(input)) > 0;
}

#define PAIR(name, value)                                                      \
	"<nvpair id=\"" name "\" name=\"" name "\" value=\"" value "\"/>"

static void
one_without_a_list_is_for_every_node(void)
{
	read_device(PAIR("ip", "10.0.0.9"));
	CHECK(is_asked_about("n2"));
	CHECK(IS_PTR(strstr(input, "action=status\n"), input));
	CHECK_HAS(input, "plug=n2\n");
}

static void
an_agent_gets_its_own_parameters_and_always_the_harmless_action(void)
{
	read_device(PAIR("ip", "10.0.0.9") PAIR("action", "off") PAIR(
	    "pcmk_host_list", "n1 n2") PAIR("password", "a=b &amp; c"));
	CHECK(is_asked_about("n1"));
	CHECK_STR(input, "action=status\nnodename=n1\nplug=n1\nport=n1\n"
			 "ip=10.0.0.9\npassword=a=b & c\n");
	CHECK(!is_asked_about("n3"));
	CHECK(!is_asked_about("n"));
}

static void
a_map_says_what_the_device_calls_a_node(void)
{
	read_device(PAIR("pcmk_host_map", "n1:3;n11:4,5 n2=vm-2")
		PAIR("pcmk_host_argument", "uuid"));
	CHECK(is_asked_about("n11"));
	CHECK_HAS(input, "\nuuid=4,5\n");
	CHECK(is_asked_about("n2"));
	CHECK_HAS(input, "\nuuid=vm-2\n");
	read_device(
	    PAIR("pcmk_host_list", "n1,n2") PAIR("pcmk_host_argument", "none"));
	CHECK(is_asked_about("n2"));
	CHECK_STR(input, "action=status\nnodename=n2\n");
}

/* Asked without its password, some boards lock the account. */
static void
one_whose_password_is_kept_elsewhere_is_not_asked(void)
{
	read_device(PAIR("ip", "10.0.0.9") PAIR("password", "lrm://"));
	CHECK(!is_asked_about("n1"));
}

CHECK_CASES(one_without_a_list_is_for_every_node,
    an_agent_gets_its_own_parameters_and_always_the_harmless_action,
    a_map_says_what_the_device_calls_a_node,
    one_whose_password_is_kept_elsewhere_is_not_asked)
