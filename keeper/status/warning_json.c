/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/warning_json.h"

#include "lib/json.h"

void
warning_json_print(struct json *json, const struct warning *warning)
{
	json_open(json, NULL, '{');
	json_text(json, "sentence", warning->sentence.text);
	json_text(json, "remedy", warning->remedy.text);
	json_flag(json, "fault", warning->is_fault);
	json_close(json, '}');
}
