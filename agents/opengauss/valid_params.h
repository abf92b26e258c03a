/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * valid_params.h - keeps the last valid value of each parameter in force.
 *
 * Pacemaker accepts any value. The valid ones are stored in
 * /var/lib/gaussha/RESOURCE.params, with the syntax of postgresql.conf.
 */
#ifndef AGENTS_OPENGAUSS_VALID_PARAMS_H
#define AGENTS_OPENGAUSS_VALID_PARAMS_H

struct call;
struct why;

/*
 * Stores the valid parameters, and replaces invalid ones by their last valid
 * values. This is the recall_params() of ocf/agent.h.
 */
void valid_params_recall(const struct call *call, struct why *ret_error);

#endif
