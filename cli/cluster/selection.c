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

bool
selection_refresh(
    const char *name, struct selection *selection, struct why *why)
{
	selection_close(selection);
	return selection_open(name, selection, why);
}

const struct status_database *
selection_peek(const char *name, struct why *why)
{
	static struct selection last;

	return selection_refresh(name, &last, why) ? last.database : NULL;
}

enum selection_error
selection_error(const char *name)
{
	struct why unknown;
	const struct status_database *only =
	    name[0] == '\0' ? NULL : selection_peek("", &unknown);

	if (only == NULL)
		return SELECTION_ERROR_NONE;
	return status_lookup_node(only, name) != NULL ? SELECTION_ERROR_IS_NODE
						      : SELECTION_ERROR_UNKNOWN;
}

void
selection_close(struct selection *selection)
{
	keeper_status_free(&selection->status);
	selection->database = NULL;
}
