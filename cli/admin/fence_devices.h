/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence_devices.h - asks the fence devices in Pacemaker's configuration whether
 * nodes that are considered lost still have power.
 *
 * The agents are run directly, since Pacemaker has no command for this query.
 */
#ifndef CLI_ADMIN_FENCE_DEVICES_H
#define CLI_ADMIN_FENCE_DEVICES_H

#include <stdbool.h>
#include <stddef.h>

struct why;

#define FENCE_DEVICES_MAX 32
#define FENCE_INPUT_MAX   4096

struct fence_device {
	char name[64];
	char agent[64]; /* "fence_ipmilan" */
	/* pcmk_host_map "n1:3;n2:4" or pcmk_host_list "n1 n2"; "" for any
	 * node */
	char hosts[1024];
	char argument[32];           /* pcmk_host_argument, or "" */
	char input[FENCE_INPUT_MAX]; /* agent parameters, one per line */
};

struct fence_devices {
	unsigned n;
	struct fence_device device[FENCE_DEVICES_MAX];
};

/* Parses the section "resources" of the CIB. Returns false and sets *why if it
 * is not XML. */
bool fence_devices_read(const char *xml, size_t n,
    struct fence_devices *ret_devices, struct why *why);

/*
 * Writes the fence agent's input for the action "status". Returns false if the
 * device does not fence this node.
 */
bool fence_devices_input(const struct fence_device *device, const char *node,
    char ret_input[FENCE_INPUT_MAX]);

/* Returns true and sets *ret_why if a device reports that one of the nodes is
 * on.  Ignores devices that do not answer. */
bool fence_devices_report_on(
    const char *const nodes[], unsigned nnodes, struct why *ret_why);

#endif
