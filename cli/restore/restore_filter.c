/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/restore_filter.h"

#include <stdio.h>
#include <string.h>

#include "cpg/link/ring_filter.h"
#include "gauss/files/recovery_note.h"
#include "lib/why.h"

#define NFT_MS 20000
#define TABLE  "table inet gaussha_restore"
/* nft fails if it has to delete a table that does not exist. */
#define NO_TABLE "add " TABLE "\ndelete " TABLE "\n"

bool
restore_filter_set(unsigned port, uid_t owner, struct why *why)
{
	const struct recovery_note note = { port, owner };
	int result = recovery_note_write(&note);
	char text[512];
	struct why error;

	snprintf(text, sizeof(text),
	    NO_TABLE TABLE
	    " {\nchain output {\ntype filter hook output priority 0\n"
	    "meta skuid { 0, %u } return\n"
	    "ip daddr 127.0.0.1 tcp dport %u-%u reject with tcp reset\n}\n}\n",
	    (unsigned)owner, port, port + 1);
	if (result < 0)
		why_set(&error, "the note for the keeper cannot be written: %s",
		    strerror(-result));
	else if (ring_filter_set_within(text, NFT_MS, &error))
		return true;
	why_set(why, "other users cannot be kept from the recovery: %.400s",
	    error.text);
	return false;
}

void
restore_filter_clear(void)
{
	recovery_note_remove();
	(void)ring_filter_set_within(NO_TABLE, NFT_MS, NULL);
}
