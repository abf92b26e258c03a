/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/metadata.h"

#include <ctype.h>
#include <stdarg.h>
#include <string.h>

#include <libxml/parser.h>

#include "ocf/agent.h"
#include "ocf/param.h"

/*
 * Declarations that are missing in ra-api-1.dtd, which is older than OCF 1.1;
 * without them ocf-tester rejects the meta-data. If an attribute is declared
 * twice, the first declaration is used, which is this one.
 */
#define SUBSET                                                                 \
	"\n<!ATTLIST parameter unique-group CDATA #IMPLIED>"                   \
	"\n<!ATTLIST parameter reloadable (1|0) #IMPLIED>"                     \
	"\n<!ATTLIST action name CDATA #REQUIRED>\n"

/*
 * Writes a piece of XML, in which each %s is replaced by the next text,
 * escaped. Returns false if a text is not UTF-8.
 */
static bool __attribute__((format(printf, 2, 3)))
put_xml(FILE *out, const char *format, ...)
{
	const char *next;
	bool ok = true;
	va_list texts;

	va_start(texts, format);
	for (; (next = strstr(format, "%s")) != NULL; format = next + 2) {
		const xmlChar *text = BAD_CAST va_arg(texts, const char *);
		xmlChar *escaped = xmlEncodeSpecialChars(NULL, text);

		ok &= escaped != NULL && xmlCheckUTF8(text) == 1 &&
		      fprintf(out, "%.*s%s", (int)(next - format), format,
			  (char *)escaped) >= 0;
		xmlFree(escaped);
	}
	va_end(texts);
	return fputs(format, out) >= 0 && ok;
}

/* Uses only types that the DTD, OCF 1.1 and pcs all support. Each of "time",
 * "second" and "select" is missing in one of them. */
static const char *
content_type(enum param_type type)
{
	if (type == PARAM_FLAG)
		return "boolean";
	return type == PARAM_COUNT ? "integer" : "string";
}

/*
 * OCF 1.1 uses the attribute "unique-group", older versions use "unique". The
 * long description repeats the short one and the default, because pcs shows
 * only the long one.
 */
static bool
write_parameter(FILE *out, const struct param *row)
{
	const char *fallback = row->fallback;
	char values[256];

	param_describe_values(row, values, sizeof(values));
	return put_xml(out,
		   "  <parameter name=\"%s\" required=\"%s\" unique=\"%s\"",
		   row->name, fallback == NULL ? "1" : "0",
		   row->unique ? "1" : "0") &&
	       (!row->unique ||
		   put_xml(out, " unique-group=\"%s\"", row->name)) &&
	       put_xml(out,
		   " reloadable=\"%s\">\n   <longdesc lang=\"en\">%s.  %s%s",
		   row->reloadable ? "1" : "0", row->brief, row->advice,
		   values) &&
	       (fallback == NULL || fallback[0] == '\0' ||
		   put_xml(out, " Default: %s.", fallback)) &&
	       put_xml(out,
		   "</longdesc>\n   <shortdesc lang=\"en\">%s</shortdesc>\n"
		   "   <content type=\"%s\"",
		   row->brief, content_type(row->type)) &&
	       (fallback == NULL ||
		   put_xml(out, " default=\"%s\"", fallback)) &&
	       put_xml(out, "/>\n  </parameter>\n");
}

static void
write_action(FILE *out, const struct agent_action *action)
{
	fprintf(out, "  <action name=\"%s\" timeout=\"%us\"", action->name,
	    action->timeout_s);
	if (action->interval_s != 0)
		fprintf(out, " interval=\"%us\"", action->interval_s);
	if (action->depth != 0)
		fprintf(out, " depth=\"%u\"", action->depth);
	if (action->role != NULL)
		fprintf(out, " role=\"%s\"", action->role);
	fputs("/>\n", out);
}

bool
metadata_print(const struct agent *agent, FILE *out)
{
	bool ok = put_xml(out,
	    "<?xml version=\"1.0\"?>\n"
	    "<!DOCTYPE resource-agent\nSYSTEM \"ra-api-1.dtd\" [" SUBSET "]>\n"
	    "<resource-agent name=\"%s\" version=\"%s\">\n"
	    " <version>1.1</version>\n" /* of OCF */
	    " <longdesc lang=\"en\">%s</longdesc>\n"
	    " <shortdesc lang=\"en\">%s</shortdesc>\n <parameters>\n",
	    agent->name, agent->version, agent->advice, agent->brief);

	for (size_t i = 0; i < agent->nparams; i++)
		ok &= write_parameter(out, &agent->params[i]);
	fputs(" </parameters>\n <actions>\n", out);
	for (size_t i = 0; i < agent->nactions; i++)
		write_action(out, &agent->actions[i]);
	fputs(" </actions>\n</resource-agent>\n", out);
	return fflush(out) == 0 && ferror(out) == 0 && ok;
}

/* Escapes characters that have a meaning for roff: backslashes, hyphens, and
 * requests at the beginning of a line. */
static void
put_part(FILE *out, const char *text, size_t length)
{
	bool line_begins = true;

	for (const char *p = text; p < text + length; p++) {
		if (line_begins && (*p == '.' || *p == '\''))
			fputs("\\&", out);
		line_begins = *p == '\n';
		if (*p == '\\')
			fputs("\\e", out);
		else if (*p == '-')
			fputs("\\-", out);
		else
			fputc(*p, out);
	}
}

static void
put_text(FILE *out, const char *text)
{
	put_part(out, text, strlen(text));
}

/*
 * Writes the text's paragraphs, which are separated by empty lines. The roff
 * request break_with is put between them.
 */
static void
put_paragraphs(FILE *out, const char *text, const char *break_with)
{
	while (*text != '\0') {
		size_t length = strcspn(text, "\n");

		put_part(out, text, length);
		fputc('\n', out);
		text += length + (text[length] == '\n');
		if (*text == '\n')
			fprintf(out, "%s\n", break_with);
		text += strspn(text, "\n");
	}
}

static void
put_head(FILE *out, const struct agent *agent)
{
	fputs(".TH OCF_GAUSSHA_", out);
	for (const char *p = agent->name; *p != '\0'; p++)
		fputc(toupper((unsigned char)*p), out);
	fprintf(out, " 7 \"\" \"GaussHA %s\" \"OCF resource agents\"\n",
	    agent->version);
	fprintf(out, ".SH NAME\nocf_gaussha_%s \\- ", agent->name);
	put_text(out, agent->brief);
	fputs("\n.SH SYNOPSIS\n.B pcs resource create\n.I name\n", out);
	fprintf(out, ".B ocf:gaussha:%s\n", agent->name);
	for (size_t i = 0; i < agent->nparams; i++)
		if (agent->params[i].fallback == NULL)
			fprintf(out, ".BI %s= value\n", agent->params[i].name);
	fputs(".RI [ parameter = value \\&...]\n", out);
	fputs(".SH DESCRIPTION\n", out);
	put_paragraphs(out, agent->advice, ".PP");
}

static void
put_parameter(FILE *out, const struct param *row)
{
	char values[256];

	fprintf(out, ".TP\n.B %s\n", row->name);
	put_text(out, row->brief);
	fputs(".\n.IP\n", out);
	put_paragraphs(out, row->advice, ".IP");
	param_describe_values(row, values, sizeof(values));
	if (values[0] != '\0') {
		put_text(out, values + 1);
		fputc('\n', out);
	}
	if (row->fallback == NULL) {
		fputs(".br\nRequired.\n", out);
	} else if (row->fallback[0] != '\0') {
		fputs(".br\nDefault: ", out);
		put_text(out, row->fallback);
		fputs(".\n", out);
	}
	if (row->unique)
		fputs("Must differ from every other resource's.\n", out);
	if (row->reloadable)
		fputs("A change takes effect without a restart.\n", out);
}

static void
put_action(FILE *out, const struct agent_action *action)
{
	fputs(".TP\n.B ", out);
	put_text(out, action->name);
	fprintf(out, "\ntimeout %u s", action->timeout_s);
	if (action->interval_s != 0)
		fprintf(out, ", interval %u s", action->interval_s);
	if (action->depth != 0)
		fprintf(out, ", OCF_CHECK_LEVEL %u", action->depth);
	if (action->role != NULL)
		fprintf(out, ", role %s", action->role);
	fputc('\n', out);
}

bool
metadata_print_manpage(const struct agent *agent, FILE *out)
{
	put_head(out, agent);
	fputs(".SH PARAMETERS\n", out);
	for (size_t i = 0; i < agent->nparams; i++)
		put_parameter(out, &agent->params[i]);
	fputs(".SH ACTIONS\nSuggested timeouts and intervals:\n", out);
	for (size_t i = 0; i < agent->nactions; i++)
		put_action(out, &agent->actions[i]);
	fputs(".SH SEE ALSO\n.BR pcs (8),\n.BR crm_mon (8),\n"
	      ".BR crm_resource (8)\n",
	    out);
	return fflush(out) == 0 && ferror(out) == 0;
}
