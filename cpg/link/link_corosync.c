/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/link_corosync.h"

#include <stddef.h>

#include "lib/why.h"

#define OPEN_MS 1000 /* between two attempts to connect */
#define READ_MS 2000 /* between two reads of the configuration */

static void
lose(struct link_corosync *corosync)
{
	cmap_config_close(corosync->cmap);
	ring_state_close(corosync->source);
	corosync->cmap = NULL;
	corosync->source = NULL;
}

static bool
find(struct link_corosync *corosync, struct moment now)
{
	struct why why;

	if (corosync->source != NULL)
		return true;
	if (moment_between_ms(corosync->opened, now) < OPEN_MS)
		return false;
	corosync->opened = now;
	corosync->cmap = cmap_config_open(&why);
	if (corosync->cmap != NULL)
		corosync->source = ring_state_open(&why);
	if (corosync->source == NULL) {
		lose(corosync);
		return false;
	}
	corosync->report.read = (struct moment){ 0 };
	corosync->report.turn++;
	return true;
}

static bool
read_config(struct link_corosync *corosync, struct moment now)
{
	static struct config config;
	struct link_report *report = &corosync->report;
	struct why why;

	if (moment_between_ms(report->read, now) < READ_MS)
		return true;
	report->read = now;
	if (!cmap_config_read(corosync->cmap, &config, &why))
		return false;
	report->turn += !config_equal(&config, &report->config);
	report->config = config;
	ring_state_read_shape(corosync->source, &report->shape);
	return true;
}

void
link_corosync_read(
    struct link_corosync *corosync, bool is_anew, struct moment now)
{
	struct link_report *report = &corosync->report;

	if (is_anew)
		report->read = (struct moment){ 0 };
	report->is_there = find(corosync, now) && read_config(corosync, now) &&
			   ring_state_read(corosync->source, &report->config,
			       &report->shape, &report->state);
	if (!report->is_there)
		lose(corosync);
}
