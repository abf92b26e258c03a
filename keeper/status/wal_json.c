/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/wal_json.h"

#include "keeper/database.h"
#include "keeper/replication/slot_loss.h"
#include "keeper/replication/wal_limit.h"
#include "lib/json.h"

void
wal_json_find_warnings(const struct database *database, struct moment now,
    struct wal_warnings *ret_found)
{
	wal_forecast_make(&database->peers, &database->wal_limit->names,
	    database->registration.wal_limit != 0, now, &ret_found->forecast);
	slot_loss_find(
	    &database->peers, now, &ret_found->loss, &ret_found->loss_remedy);
}

static void
print_wal_warning(
    struct json *json, const struct why *what, const struct why *remedy)
{
	if (what->text[0] == '\0')
		return;
	json_open(json, NULL, '{');
	json_text(json, "sentence", what->text);
	json_text(json, "remedy", remedy->text);
	json_close(json, '}');
}

void
wal_json_print(struct json *json, const struct wal_warnings *found)
{
	json_open(json, "wal", '{');
	json_number(json, "slot_mb", found->forecast.slot_mb);
	if (found->forecast.full_in_s >= 0)
		json_number(json, "full_in_s", found->forecast.full_in_s);
	json_open(json, "warnings", '[');
	print_wal_warning(
	    json, &found->forecast.warning, &found->forecast.remedy);
	print_wal_warning(json, &found->loss, &found->loss_remedy);
	json_close(json, ']');
	json_close(json, '}');
}

void
wal_json_print_remarks(struct json *json, const struct wal_warnings *found)
{
	if (found->forecast.warning.text[0] != '\0')
		json_text(json, NULL, found->forecast.warning.text);
	if (found->loss.text[0] != '\0')
		json_text(json, NULL, found->loss.text);
}
