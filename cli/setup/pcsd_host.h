/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pcsd_host.h - what "pcs host auth" has stored about a node.  pcs keeps it
 * when it removes the node from the cluster.
 */
#ifndef CLI_SETUP_PCSD_HOST_H
#define CLI_SETUP_PCSD_HOST_H

#include <stdbool.h>

/* As long as pcs waits: on a busy host pcsd is slow. */
#define PCSD_HOST_REPLY_MS 60000

struct pcsd_host {
	char address[256];
	unsigned port;
	char token[512]; /* equal to root on that node */
};

/* text: the file known-hosts.  Returns false if it has no usable entry. */
bool pcsd_host_parse(
    const char *text, const char *node, struct pcsd_host *ret_host);

bool pcsd_host_read(const char *node, struct pcsd_host *ret_host);

#endif
