/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/fence_devices.h"

#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "ocf/xpath.h"

#define SET "instance_attributes"

/*
 * Collects the fence agent's parameters, except those that are meant for
 * Pacemaker. Returns false if they cannot be passed to the agent, because
 * cibsecret stores a value elsewhere or because they do not fit.
 */
static bool
add_parameters(
    const struct xpath_element *primitive, struct fence_device *device)
{
	size_t n = strlen(device->input);

	XPATH_EACH (pair, primitive, SET "/nvpair") {
		const char *name = xpath_attribute(pair, "name");
		const char *value = xpath_attribute(pair, "value");
		int wanted;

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
add_device(const struct xpath_element *primitive, struct fence_devices *devices)
{
	struct fence_device *device = &devices->device[devices->n];

	if (devices->n == FENCE_DEVICES_MAX)
		return;
	memset(device, 0, sizeof(*device));
	TEXT_COPY(device->name, xpath_attribute(primitive, "id"));
	TEXT_COPY(device->agent, xpath_attribute(primitive, "type"));
	if (strncmp(device->agent, "fence_", 6) != 0 ||
	    strchr(device->agent, '/') != NULL)
		return;
	TEXT_COPY(device->hosts,
	    xpath_pair(primitive, SET, "pcmk_host_map",
		xpath_pair(primitive, SET, "pcmk_host_list", "")));
	TEXT_COPY(device->argument,
	    xpath_pair(primitive, SET, "pcmk_host_argument", ""));
	if (add_parameters(primitive, device))
		devices->n++;
}

bool
fence_devices_read(const char *xml, size_t n, struct fence_devices *ret_devices,
    struct why *why)
{
	const struct xpath_element *document = xpath_read(xml, n, why);

	memset(ret_devices, 0, sizeof(*ret_devices));
	XPATH_EACH (primitive, document, "//primitive[@class='stonith']")
		add_device(primitive, ret_devices);
	return xpath_close(document);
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

/* How long to wait for a fence device: management boards need some seconds to
 * answer. */
#define ANSWER_MS 15000

/* Exit status of every fence agent's action "status" if the node is on. */
#define STATUS_ON 0

/*
 * Stores a fence agent's input in a file in memory, because the input can
 * contain a password. Returns the descriptor, or -1.
 */
static int
store_input(const char *input)
{
	int fd = memfd_create("fence", MFD_CLOEXEC);
	ssize_t length = (ssize_t)strlen(input);

	if (fd < 0)
		return -1;
	if (write(fd, input, (size_t)length) != length ||
	    lseek(fd, 0, SEEK_SET) != 0) {
		close(fd);
		return -1;
	}
	return fd;
}

/* A query to one fence device about one node. */
struct query {
	const char *node;
	const struct fence_device *device;
	const char *argv[2];
	int input_fd;
};

/*
 * Returns false if the device does not fence the node, or if the fence agent's
 * input cannot be stored. The agent must not run without input, because its
 * default action cuts the power.
 */
static bool
prepare_query(const char *node, const struct fence_device *device,
    struct query *ret_query)
{
	char input[FENCE_INPUT_MAX];

	if (!fence_devices_input(device, node, input))
		return false;
	*ret_query = (struct query){ .node = node,
		.device = device,
		.argv = { device->agent },
		.input_fd = store_input(input) };
	return ret_query->input_fd > 0;
}

/* Runs the queries in parallel.  Returns the first with the answer "on", or
 * NULL. */
static const struct query *
run_queries(const struct query *queries, unsigned n)
{
	static struct run agents[RUNS_MAX];
	const struct query *found = NULL;

	for (unsigned i = 0; i < n; i++)
		agents[i] = (struct run){ .argv = queries[i].argv,
			.input_fd = queries[i].input_fd,
			.deadline = moment_after(moment_now(), ANSWER_MS) };
	(void)run_all(agents, n, NULL);
	for (unsigned i = 0; i < n; i++) {
		close(queries[i].input_fd);
		if (found == NULL && agents[i].exit_status == STATUS_ON)
			found = &queries[i];
	}
	return found;
}

bool
fence_devices_report_on(
    const char *const nodes[], unsigned nnodes, struct why *ret_why)
{
	static struct fence_devices devices;
	static struct query queries[RUNS_MAX];
	const struct query *found;
	struct cib_answer resources;
	unsigned n = 0;
	struct why why;

	if (!cib_query("resources", moment_after(moment_now(), ANSWER_MS),
		&resources, &why) ||
	    !fence_devices_read(resources.text, resources.size, &devices, &why))
		return false;
	for (unsigned i = 0; i < nnodes; i++)
		for (unsigned j = 0; j < devices.n && n < RUNS_MAX; j++)
			n += prepare_query(
			    nodes[i], &devices.device[j], &queries[n]);
	found = run_queries(queries, n);
	if (found == NULL)
		return false;
	why_set(ret_why,
	    "%s is not off, according to its fence device %s. Repair the connection to it, or switch it off: pcs stonith fence %s --off",
	    found->node, found->device->name, found->node);
	return true;
}
