/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/findings.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "lib/shell_words.h"

struct finding *
findings_add(struct findings *findings, enum severity severity,
    const char *subject, const char *format, ...)
{
	struct finding *finding = &findings->list[findings->n];
	va_list ap;

	if (findings->n == FINDINGS_MAX)
		return NULL;
	findings->n++;
	memset(finding, 0, sizeof(*finding));
	finding->severity = severity;
	snprintf(finding->subject, sizeof(finding->subject), "%s", subject);
	va_start(ap, format);
	vsnprintf(finding->what.text, sizeof(finding->what.text), format, ap);
	va_end(ap);
	return finding;
}

void
findings_type(struct finding *finding, const char *format, ...)
{
	va_list ap;

	if (finding == NULL)
		return;
	va_start(ap, format);
	vsnprintf(finding->remedy, sizeof(finding->remedy), format, ap);
	va_end(ap);
}

void
findings_type_setting(struct finding *finding, const char *owner,
    const char *datadir, const char *operation, const char *setting,
    const char *comment)
{
	const char *const words[] = { "gs_guc", operation, "-D", datadir, "-c",
		setting, NULL };
	const char *sign = comment[0] == '\0' ? "" : "   # ";
	char command[REMEDY_MAX];

	if (shell_words_as(owner, words, command,
		sizeof(command) - strlen(sign) - strlen(comment)))
		findings_type(finding, "%s%s%s", command, sign, comment);
}

unsigned
findings_count(const struct findings *findings, enum severity severity)
{
	unsigned n = 0;

	for (unsigned i = 0; i < findings->n; i++)
		n += findings->list[i].severity == severity;
	return n;
}

const char *
findings_severity(enum severity severity)
{
	switch (severity) {
	case SEVERITY_OK:
		return "ok";
	case SEVERITY_NOTE:
		return "note";
	case SEVERITY_WARNING:
		return "warning";
	case SEVERITY_FAULT:
		return "fault";
	}
	return "unknown";
}
