/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * metrics_text.h - prints the keeper's status in the OpenMetrics format.  It
 * has only gauges, without units, so that older versions of Prometheus can read
 * it.
 *
 * Unknown values are omitted, so that an alert can react to their absence.
 */
#ifndef CLI_STATUS_METRICS_TEXT_H
#define CLI_STATUS_METRICS_TEXT_H

#include <stdio.h>

#include "cli/cluster/keeper_status.h"

/* Prints a single metric, which reports that the keeper does not answer. */
void metrics_text_print_silence(FILE *out);

void metrics_text_print(const struct keeper_status *status, FILE *out);

#endif
