/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/findings.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "lib/text.h"

#define KIND(symbol, id, severity, places) { id, SEVERITY_##severity, places },
static const struct finding_kind kinds[] = { FINDING_IDS(KIND) };

const struct finding_kind *
finding_kind(enum finding_id id)
{
	return &kinds[id];
}

const struct finding_kind *
finding_kind_named(const char *id)
{
	for (unsigned i = 0; i < FINDING_IDS_COUNT; i++)
		if (strcmp(kinds[i].id, id) == 0)
			return &kinds[i];
	return NULL;
}

__attribute__((format(printf, 5, 0))) static struct finding *
append(struct findings *findings, const struct finding_kind *kind,
    const char *subject, const char *node, const char *format, va_list ap)
{
	struct finding *finding = &findings->list[findings->n];

	if (findings->n == FINDINGS_MAX)
		return NULL;
	findings->n++;
	memset(finding, 0, sizeof(*finding));
	TEXT_COPY(finding->id, kind->id);
	finding->severity = kind->severity;
	TEXT_COPY(finding->subject, subject);
	TEXT_COPY(finding->node, node);
	vsnprintf(
	    finding->what.text, sizeof(finding->what.text), _(format), ap);
	return finding;
}

struct finding *
findings_raise_on(struct findings *findings, enum finding_id id,
    const char *node, const char *format, ...)
{
	struct finding *finding;
	va_list ap;

	va_start(ap, format);
	finding = append(findings, &kinds[id], "", node, format, ap);
	va_end(ap);
	return finding;
}

struct finding *
findings_raise(struct findings *findings, enum finding_id id,
    const char *subject, const char *format, ...)
{
	struct finding *finding;
	va_list ap;

	va_start(ap, format);
	finding = append(findings, &kinds[id], subject, "", format, ap);
	va_end(ap);
	return finding;
}

struct finding *
findings_add(struct findings *findings, enum severity severity,
    const char *subject, const char *format, ...)
{
	const struct finding_kind kind = { .id = "", .severity = severity };
	struct finding *finding;
	va_list ap;

	va_start(ap, format);
	finding = append(findings, &kind, subject, "", format, ap);
	va_end(ap);
	return finding;
}

void
findings_set_remedy(struct finding *finding, const char *format, ...)
{
	va_list ap;

	if (finding == NULL)
		return;
	va_start(ap, format);
	if (vsnprintf(finding->remedy, REMEDY_MAX, _(format), ap) >= REMEDY_MAX)
		finding->remedy[0] = '\0';
	va_end(ap);
}

bool
finding_is(const struct finding *finding, enum finding_id id)
{
	return strcmp(finding->id, kinds[id].id) == 0;
}

const struct finding *
findings_find(const struct findings *findings, enum finding_id id)
{
	for (unsigned i = 0; i < findings->n; i++)
		if (finding_is(&findings->list[i], id))
			return &findings->list[i];
	return NULL;
}

void
findings_mark_accepted(struct findings *findings,
    bool (*is_set)(const void *context, const char *property),
    const void *context)
{
	char property[sizeof(FINDING_ACCEPTED_PREFIX) + FINDING_ID_MAX];

	for (unsigned i = 0; i < findings->n; i++) {
		struct finding *finding = &findings->list[i];

		snprintf(property, sizeof(property),
		    FINDING_ACCEPTED_PREFIX "%s", finding->id);
		finding->is_accepted = finding->id[0] != '\0' &&
				       finding->severity != SEVERITY_FAULT &&
				       is_set(context, property);
	}
}

unsigned
findings_count(const struct findings *findings, enum severity severity)
{
	unsigned n = 0;

	for (unsigned i = 0; i < findings->n; i++)
		n += findings->list[i].severity == severity &&
		     !findings->list[i].is_accepted;
	return n;
}

const char *
findings_severity(enum severity severity)
{
	static const char *const names[] = { [SEVERITY_OK] = "ok",
		[SEVERITY_NOTE] = "note",
		[SEVERITY_WARNING] = "warning",
		[SEVERITY_FAULT] = "fault" };

	return severity <= SEVERITY_FAULT ? names[severity] : "unknown";
}

enum severity
findings_parse_severity(const char *text)
{
	for (enum severity s = SEVERITY_OK; s <= SEVERITY_FAULT; s++)
		if (strcmp(text, findings_severity(s)) == 0)
			return s;
	return SEVERITY_WARNING;
}
