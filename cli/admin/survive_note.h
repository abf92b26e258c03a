/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * survive_note.h - the lost nodes of a gaussha survive that has not finished.
 * Once Corosync has forgotten them, nothing else shows that steps are left.
 */
#ifndef CLI_ADMIN_SURVIVE_NOTE_H
#define CLI_ADMIN_SURVIVE_NOTE_H

#include <stdbool.h>

#include "cli/settings.h"

struct survive_plan;
struct why;

#define SURVIVE_NOTE_MAX (SETTINGS_NODES_MAX * SETTINGS_NAME_MAX + 1)

/* Returns their names, separated by blanks, or "". */
void survive_note_read(char ret_names[SURVIVE_NOTE_MAX]);

bool survive_note_write(const struct survive_plan *plan, struct why *why);

void survive_note_remove(void);

#endif
