/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * import_notes.h - what the administrator must know before following the plan
 * for a node.conf: what was guessed, left out, or has another meaning here.
 * Pure.
 */
#ifndef CLI_SETUP_IMPORT_NOTES_H
#define CLI_SETUP_IMPORT_NOTES_H

struct plan_of;

/* Adds the notes to the finished plan, and the reason why --apply would fail.
 */
void import_notes(const struct plan_of *of);

#endif
