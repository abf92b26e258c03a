/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/keeper/wal_json.h"

#include "cpg/keeper/database/database.h"
#include "cpg/keeper/replication/slot_loss.h"
#include "cpg/keeper/replication/wal_forecast.h"
#include "cpg/keeper/replication/wal_limit.h"
#include "ocf/json.h"

static void
forecast_of(const struct database *database, struct moment now,
    struct wal_forecast *ret_forecast)
{
	wal_forecast_make(&database->peers, &database->wal_limit->names,
	    database->registration.wal_limit != 0, now, ret_forecast);
}

static void
print_warning(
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
wal_json_print(
    struct json *json, const struct database *database, struct moment now)
{
	struct wal_forecast forecast;
	struct why loss, remedy;

	forecast_of(database, now, &forecast);
	slot_loss_find(&database->peers, now, &loss, &remedy);
	json_open(json, "wal", '{');
	json_number(json, "slot_mb", forecast.slot_mb);
	if (forecast.full_in_s >= 0)
		json_number(json, "full_in_s", forecast.full_in_s);
	json_open(json, "warnings", '[');
	print_warning(json, &forecast.warning, &forecast.remedy);
	print_warning(json, &loss, &remedy);
	json_close(json, ']');
	json_close(json, '}');
}

void
wal_json_print_remarks(
    struct json *json, const struct database *database, struct moment now)
{
	struct wal_forecast forecast;
	struct why loss, remedy;

	forecast_of(database, now, &forecast);
	slot_loss_find(&database->peers, now, &loss, &remedy);
	if (forecast.warning.text[0] != '\0')
		json_text(json, NULL, forecast.warning.text);
	if (loss.text[0] != '\0')
		json_text(json, NULL, loss.text);
}
