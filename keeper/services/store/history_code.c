/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/history_code.h"

#include <string.h>

#include "lib/wire.h"

static bool
starts_with(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

/*
 * True if the cause is that of a forced promotion. A cause that names a gaussha
 * command counts as forced, unless that command is known to lose no commit.
 */
static bool
says_forced(const char *cause)
{
	if (starts_with(cause, "gaussha "))
		return !starts_with(cause, "gaussha switchover") &&
		       !starts_with(cause, "gaussha restart") &&
		       !starts_with(cause, "gaussha upgrade") &&
		       !starts_with(cause, "gaussha region switch");
	return starts_with(cause, "somebody forced it");
}

struct promotion_details
history_code_imply(const char *cause)
{
	struct promotion_details details = { 0 };
	const char *rest = strstr(cause, "; ");

	if (starts_with(cause, HISTORY_LOST)) {
		details.risks = HISTORY_HAS_LOST;
		cause = rest == NULL ? "" : rest + 2;
	}
	if (says_forced(cause))
		details.risks |= HISTORY_WAS_FORCED;
	if (starts_with(cause, HISTORY_BY_HAND))
		details.risks |= HISTORY_RAN_ALONE;
	if (starts_with(cause, HISTORY_LAG))
		details.risks |= HISTORY_WITHIN_LAG;
	(void)loss_cause_read(cause, &details.loss);
	return details;
}

bool
history_code_needs_details(const struct promotion_entry *entry)
{
	const struct promotion_details *has = &entry->details;
	struct promotion_details implied = history_code_imply(entry->cause);

	return has->risks != implied.risks ||
	       has->loss.bytes != implied.loss.bytes ||
	       has->loss.unreported_ms != implied.loss.unreported_ms ||
	       has->passed_over.node[0] != '\0';
}

void
history_code_put(struct wire_out *out, const struct promotion_entry *entry)
{
	wire_put(out, entry->term, 8);
	wire_put(out, (uint64_t)entry->when_s, 8);
	wire_put_text(out, entry->from);
	wire_put_text(out, entry->to);
	wire_put_text(out, entry->cause);
	wire_put(out, entry->lsn.bytes, 8);
	wire_put(out, entry->duration_ms, 4);
}

void
history_code_get(struct wire_in *in, struct promotion_entry *ret_entry)
{
	memset(ret_entry, 0, sizeof(*ret_entry));
	ret_entry->term = wire_get(in, 8);
	ret_entry->when_s = (int64_t)wire_get(in, 8);
	wire_get_text(in, ret_entry->from, sizeof(ret_entry->from));
	wire_get_text(in, ret_entry->to, sizeof(ret_entry->to));
	wire_get_text(in, ret_entry->cause, sizeof(ret_entry->cause));
	ret_entry->lsn.bytes = wire_get(in, 8);
	ret_entry->duration_ms = (unsigned)wire_get(in, 4);
	ret_entry->details = history_code_imply(ret_entry->cause);
}

void
history_code_put_details(
    struct wire_out *out, const struct promotion_entry *entry)
{
	const struct promotion_details *details = &entry->details;
	size_t at = wire_begin_block(out);

	wire_put(out, details->risks, 1);
	wire_put(out, details->loss.bytes, 8);
	wire_put(out, (uint64_t)details->loss.unreported_ms, 8);
	wire_put_text(out, details->passed_over.node);
	wire_put(out, details->passed_over.reason, 1);
	wire_end_block(out, at);
}

void
history_code_get_details(struct wire_in *in, struct promotion_entry *entry)
{
	struct promotion_details details = { 0 };
	struct wire_in block;

	if (!in->ok || !wire_get_block(in, &block))
		return;
	details.risks = (unsigned)wire_get(&block, 1);
	details.loss.bytes = wire_get(&block, 8);
	details.loss.unreported_ms = (int64_t)(wire_get(&block, 8) & INT32_MAX);
	wire_get_text(
	    &block, details.passed_over.node, sizeof(details.passed_over.node));
	details.passed_over.reason = (unsigned)wire_get(&block, 1);
	if (block.ok)
		entry->details = details;
}
