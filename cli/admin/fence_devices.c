/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/fence_devices.h"

#include <stdio.h>
#include <string.h>

#include "cli/xml.h"

#define SET "instance_attributes"

/* Collects the agent's parameters, without those of Pacemaker itself.  Returns
 * false if they cannot be passed on: cibsecret stores a value elsewhere, or
 * they do not fit. */
static bool
add_parameters(const xmlNode *set, struct fence_device *device)
{
	size_t n = strlen(device->input);

	for (const xmlNode *pair = set->children; pair != NULL;
	     pair = pair->next) {
		char name[64], value[1024];
		int wanted;

		if (!xml_is(pair, "nvpair"))
			continue;
		xml_copy(pair, "name", name, sizeof(name));
		xml_copy(pair, "value", value, sizeof(value));
		if (strncmp(name, "pcmk_", 5) == 0 ||
		    strcmp(name, "action") == 0)
			continue;
		if (strncmp(value, "lrm://", 6) == 0 ||
		    strchr(value, '\n') != NULL)
			return false;
		wanted = snprintf(device->input + n, sizeof(device->input) - n,
		    "%s=%s\n", name, value);
		if ((size_t)wanted >= sizeof(device->input) - n)
			return false;
		n += (size_t)wanted;
	}
	return true;
}

static void
add_device(const xmlNode *primitive, struct fence_devices *devices)
{
	struct fence_device *device = &devices->device[devices->n];

	if (devices->n == FENCE_DEVICES_MAX)
		return;
	memset(device, 0, sizeof(*device));
	xml_copy(primitive, "id", device->name, sizeof(device->name));
	xml_copy(primitive, "type", device->agent, sizeof(device->agent));
	if (strncmp(device->agent, "fence_", 6) != 0 ||
	    strchr(device->agent, '/') != NULL)
		return;
	if (!xml_find_pair(primitive, SET, "pcmk_host_map", device->hosts,
		sizeof(device->hosts)))
		(void)xml_find_pair(primitive, SET, "pcmk_host_list",
		    device->hosts, sizeof(device->hosts));
	(void)xml_find_pair(primitive, SET, "pcmk_host_argument",
	    device->argument, sizeof(device->argument));
	for (const xmlNode *set = primitive->children; set != NULL;
	     set = set->next)
		if (xml_is(set, SET) && !add_parameters(set, device))
			return;
	devices->n++;
}

/* Adds all fence devices, including those in a group or a clone. */
static void
add_all(const xmlNode *of, struct fence_devices *devices)
{
	for (const xmlNode *one = of->children; one != NULL; one = one->next)
		if (!xml_is(one, "primitive"))
			add_all(one, devices);
		else if (xml_has(one, "class", "stonith"))
			add_device(one, devices);
}

bool
fence_devices_read(const char *xml, size_t n, struct fence_devices *ret_devices,
    struct why *why)
{
	xmlDoc *document = xml_read(xml, n, why);

	memset(ret_devices, 0, sizeof(*ret_devices));
	if (document == NULL)
		return false;
	add_all(xmlDocGetRootElement(document), ret_devices);
	xmlFreeDoc(document);
	return true;
}

/* Finds the device's name for a node: "3" in the map "n1:3", "n1" in the list
 * "n1 n2". */
static bool
find_plug(const char *hosts, const char *node, char *ret_plug, size_t size)
{
	bool is_map = strpbrk(hosts, ":=") != NULL;
	const char *between = is_map ? "; \t" : ", \t;";
	size_t length = strlen(node), n;

	if (hosts[0] == '\0') {
		snprintf(ret_plug, size, "%s", node);
		return true;
	}
	for (const char *at = hosts; *at != '\0'; at += n) {
		at += strspn(at, between);
		n = strcspn(at, between);
		if (n < length || strncmp(at, node, length) != 0)
			continue;
		if (n == length) {
			snprintf(ret_plug, size, "%s", node);
			return true;
		}
		if (is_map && strchr(":=", at[length]) != NULL) {
			snprintf(ret_plug, size, "%.*s", (int)(n - length - 1),
			    at + length + 1);
			return true;
		}
	}
	return false;
}

bool
fence_devices_input(const struct fence_device *device, const char *node,
    char ret_input[FENCE_INPUT_MAX])
{
	char plug[128], which[320] = "";

	if (!find_plug(device->hosts, node, plug, sizeof(plug)))
		return false;
	if (device->argument[0] == '\0')
		snprintf(
		    which, sizeof(which), "plug=%s\nport=%s\n", plug, plug);
	else if (strcmp(device->argument, "none") != 0)
		snprintf(
		    which, sizeof(which), "%s=%s\n", device->argument, plug);
	return snprintf(ret_input, FENCE_INPUT_MAX,
		   "action=status\nnodename=%s\n%s%s", node, which,
		   device->input) < FENCE_INPUT_MAX;
}
