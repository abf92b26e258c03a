/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/health/health_status.h"

#include "cli/common/inquiry.h"
#include "ocf/moment.h"

#define AGE_MAX_MS 100

const struct health_status *
health_status_get(void)
{
	static struct health_status status;
	static struct moment until;

	if (moment_left_ms(until, moment_now()) > 0)
		return &status;
	json_read_close(&status.document);
	status = (struct health_status){ 0 };
	status.keeper_answers =
	    inquiry_document(REQUEST_STATUS, "", &status.document, &status.why);
	until = moment_after(moment_now(), AGE_MAX_MS);
	return &status;
}
