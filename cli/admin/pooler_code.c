/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/pooler_code.h"

#include <string.h>

#include "lib/text.h"

static const struct json_row name_rows[] = {
	JSON_ELEMENT_ROW(pooler_name, conninfo),
};
static const struct json_table pooler_name_table =
    JSON_TABLE(pooler_name, name_rows);

static const struct json_row request_rows[] = {
	JSON_VALUE_ROW(pooler_request, group),
	JSON_VALUE_ROW(pooler_request, database),
	JSON_LIST_ROW(pooler_request, poolers, pooler_name),
};
const struct json_table pooler_request_table =
    JSON_TABLE(pooler_request, request_rows);

bool
pooler_order_of(
    const struct pooler_request *request, struct pooler_order *ret_order)
{
	memset(ret_order, 0, sizeof(*ret_order));
	if (!wire_is_name(request->group) || !wire_is_name(request->database))
		return false;
	TEXT_COPY(ret_order->group, request->group);
	TEXT_COPY(ret_order->database, request->database);
	for (const struct pooler_name *name = request->poolers; name != NULL;
	     name = name->next) {
		if (ret_order->npoolers == POOLERS_MAX ||
		    strlen(name->conninfo) >= CONNINFO_MAX)
			return false;
		strcpy(
		    ret_order->poolers[ret_order->npoolers++], name->conninfo);
	}
	return ret_order->npoolers > 0;
}
