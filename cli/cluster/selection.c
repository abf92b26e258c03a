/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/selection.h"

#include "cli/cluster/inquiry.h"
#include "cli/cluster/status_lookup.h"
#include "lib/text.h"
#include "lib/why.h"

bool
selection_open(
    const char *name, struct selection *ret_selection, struct why *why)
{
	struct selection selection;

	if (!inquiry_status(name, &selection.status, why))
		return false;
	selection.database =
	    status_lookup_database(&selection.status, name, why);
	if (selection.database == NULL) {
		keeper_status_free(&selection.status);
		return false;
	}
	TEXT_COPY(selection.name, selection.database->name);
	*ret_selection = selection;
	return true;
}

enum selection_error
selection_error(const char *name)
{
	enum selection_error error = SELECTION_ERROR_UNKNOWN;
	struct selection selection;
	struct why unknown;

	if (name[0] == '\0' || !selection_open("", &selection, &unknown))
		return SELECTION_ERROR_NONE;
	if (status_lookup_node(selection.database, name) != NULL)
		error = SELECTION_ERROR_IS_NODE;
	selection_close(&selection);
	return error;
}

void
selection_close(struct selection *selection)
{
	keeper_status_free(&selection->status);
}
