/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/power.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cli/admin/fence_devices.h"
#include "cli/cib_query.h"
#include "lib/run.h"
#include "lib/why.h"

/* How long to wait for a fence device: management boards need some seconds to
 * answer. */
#define ANSWER_MS 15000

/* Exit status of every fence agent's action "status" if the node is on. */
#define STATUS_ON 0

/* Stores the input in an unnamed file, because it can contain a password. */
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

/* Skips the query if its input cannot be stored: without input, an agent's
 * default action would cut the power. */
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
power_is_on(const char *const nodes[], unsigned nnodes, struct why *ret_why)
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
