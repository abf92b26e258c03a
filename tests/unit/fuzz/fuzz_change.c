/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The operands of gaussha set and hba, a queued change, the pg_hba.conf that it
 * edits, and the texts in a node's reply. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "cli/settings/change.h"
#include "cli/settings/differences.h"
#include "cli/settings/hba_edit.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/fingerprint.h"
#include "tests/unit/settings_lines.h"

#define RULE "host all app 10.0.5.0/24 sha256"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void
send_operand(enum change_kind kind, const char *operand)
{
	static struct change sent, received;
	char text[CHANGE_TEXT_MAX];

	sent.kind = kind;
	sent.n = 0;
	if (change_add(&sent, operand, NULL) &&
	    (!change_format(&sent, text) || strpbrk(text, "<&\"\n") != NULL ||
		!change_parse(text, &received, NULL) ||
		(kind == CHANGE_SET &&
		    strcmp(sent.items[0].value, received.items[0].value) != 0)))
		abort();
	(void)change_parse(operand, &received, NULL);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct hba_nodes none;
	static char text[4096], added[8192], removed[8192];
	struct node_files nodes[] = { { .name = "n1" }, { .name = "n2" } };
	struct conf_setting setting = { .name = "a" };
	char found[HBA_EDIT_RULE_MAX];
	FILE *out;

	if (size >= sizeof(text))
		return 0;
	memcpy(text, data, size);
	text[size] = '\0';
	for (enum change_kind kind = CHANGE_SET; kind <= CHANGE_REMOVE; kind++)
		send_operand(kind, text);
	hba_edit_add(text, RULE, 0, &none, added);
	hba_edit_remove(added, RULE, removed);
	if (!hba_edit_find(added, RULE, found) ||
	    hba_edit_find(removed, RULE, found) ||
	    fingerprint_hash_conf(text) == 0)
		abort();
	strcpy(removed, text);
	conf_text_unset(removed, "a");
	conf_file_parse(removed, &setting, 1);
	if (setting.found)
		abort();
	nodes[0].reply = reply_of_files(text, NULL, text);
	if (strcmp(nodes[0].reply->shared_rules, text) != 0)
		abort();
	nodes[1].reply = reply_of_files("1", NULL, RULE "\n");
	out = fmemopen(added, sizeof(added), "w");
	if (out != NULL) {
		(void)differences_print(nodes, 2, true, "", out);
		fclose(out);
	}
	return 0;
}
