/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/survive_note.h"

#include <string.h>

#include "cli/admin/survive_plan.h"
#include "cli/items.h"
#include "gauss/files/small_file.h"
#include "lib/why.h"

#define NOTE_DIRECTORY "/var/lib/gaussha"
#define NOTE_NAME      "unfinished-survive"

void
survive_note_read(char ret_names[SURVIVE_NOTE_MAX])
{
	if (small_file_read(
		NOTE_DIRECTORY, NOTE_NAME, ret_names, SURVIVE_NOTE_MAX) < 0)
		ret_names[0] = '\0';
}

bool
survive_note_write(const struct survive_plan *plan, struct why *why)
{
	char names[SURVIVE_NOTE_MAX] = "";
	int error;

	for (unsigned i = 0; i < plan->nnodes; i++)
		if (!plan->nodes[i].is_here)
			items_append(names, sizeof(names), plan->nodes[i].name);
	error =
	    small_file_write(NOTE_DIRECTORY, NOTE_NAME, names, strlen(names));
	if (error != 0)
		why_set(why,
		    "nothing was done: " NOTE_DIRECTORY "/" NOTE_NAME
		    " cannot be written: %s",
		    strerror(-error));
	return error == 0;
}

void
survive_note_remove(void)
{
	(void)small_file_remove(NOTE_DIRECTORY, NOTE_NAME);
}
