/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/fence_devices.h"

#include <stdio.h>
#include <string.h>

#include "lib/why.h"
#include "tests/unit/captures.h"
#include "tests/unit/check.h"

static struct fence_devices devices;
static char input[FENCE_INPUT_MAX];

static bool
read_device(const char *pairs)
{
	static char xml[8192];
	struct why why;

	snprintf(xml, sizeof(xml),
	    "<resources><group id=\"g\"><primitive id=\"board\" "
	    "class=\"stonith\" type=\"fence_ipmilan\"><instance_attributes "
	    "id=\"a\">%s</instance_attributes></primitive></group></resources>",
	    pairs);
	return fence_devices_read(xml, strlen(xml), &devices, &why);
}

#define PAIR(name, value)                                                      \
	"<nvpair id=\"" name "\" name=\"" name "\" value=\"" value "\"/>"

static void
the_lab_s_own_is_found_and_is_for_every_node(void)
{
	const char *xml = capture("cib-resources");
	struct why why;

	CHECK(fence_devices_read(xml, strlen(xml), &devices, &why));
	CHECK_EQ(devices.n, 1);
	CHECK_STR(devices.device[0].agent, "fence_lab");
	CHECK(fence_devices_input(&devices.device[0], "n2", input));
	CHECK(IS_PTR(strstr(input, "action=status\n"), input));
	CHECK_HAS(input, "plug=n2\n");
}

static void
an_agent_gets_its_own_parameters_and_always_the_harmless_action(void)
{
	CHECK(read_device(PAIR("ip", "10.0.0.9") PAIR("action", "off") PAIR(
	    "pcmk_host_list", "n1 n2") PAIR("password", "a=b &amp; c")));
	CHECK(fence_devices_input(&devices.device[0], "n1", input));
	CHECK_STR(input, "action=status\nnodename=n1\nplug=n1\nport=n1\n"
			 "ip=10.0.0.9\npassword=a=b & c\n");
	CHECK(!fence_devices_input(&devices.device[0], "n3", input));
	CHECK(!fence_devices_input(&devices.device[0], "n", input));
}

static void
a_map_says_what_the_device_calls_a_node(void)
{
	CHECK(read_device(PAIR("pcmk_host_map", "n1:3;n11:4,5 n2=vm-2")
		PAIR("pcmk_host_argument", "uuid")));
	CHECK(fence_devices_input(&devices.device[0], "n11", input));
	CHECK_HAS(input, "\nuuid=4,5\n");
	CHECK(fence_devices_input(&devices.device[0], "n2", input));
	CHECK_HAS(input, "\nuuid=vm-2\n");
	CHECK(read_device(PAIR("pcmk_host_list", "n1,n2")
		PAIR("pcmk_host_argument", "none")));
	CHECK(fence_devices_input(&devices.device[0], "n2", input));
	CHECK_STR(input, "action=status\nnodename=n2\n");
}

/* Asked without its password, some boards lock the account. */
static void
one_whose_password_is_kept_elsewhere_is_not_asked(void)
{
	CHECK(read_device(PAIR("ip", "10.0.0.9") PAIR("password", "lrm://")));
	CHECK_EQ(devices.n, 0);
	CHECK(!read_device("<"));
}

CHECK_CASES(the_lab_s_own_is_found_and_is_for_every_node,
    an_agent_gets_its_own_parameters_and_always_the_harmless_action,
    a_map_says_what_the_device_calls_a_node,
    one_whose_password_is_kept_elsewhere_is_not_asked)
