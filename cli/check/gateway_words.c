/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/gateway_words.h"

#include "lib/why.h"
#include "qdevice/setting.h"

void
gateway_words(
    const struct config *rows, struct why *ret_objection, struct why *ret_hint)
{
	static struct config config;
	static struct setting setting;

	/* Valid values for all other settings, which decide_check_corosync.c
	 * checks. */
	config = *rows;
	config.has_device = true;
	config.device_votes = 1;
	config.nnodes = 1;
	config.nodes[0].votes = 1;
	config.sync_timeout_ms = 2000;
	setting_read(&config, &setting);
	*ret_objection = setting.error;
	*ret_hint = setting.warning;
}
