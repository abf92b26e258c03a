/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * params.h - the options of the quorum device in corosync.conf, section quorum
 * { device { gateway { ... } } }.
 */
#ifndef QDEVICE_PARAMS_H
#define QDEVICE_PARAMS_H

#include <stdbool.h>

#include "ocf/param.h"

struct quorum_params {
	const char *address; /* of the gateways, separated by blanks */
	unsigned needed;     /* 0: more than half */
	unsigned interval_ms;
	unsigned tries_up, tries_down;
	const char *interface;
	unsigned port;
	const char *relay;
	const char *life;
	unsigned decision_timeout_ms;
	const char *key_file;
};

extern const struct param quorum_params_rows[];
extern const unsigned quorum_params_nrows;

#endif
