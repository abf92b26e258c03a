/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/metadata.h"

#include <ctype.h>
#include <string.h>

#include <libxml/xmlwriter.h>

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

/* Remembers whether any call of libxml2 has failed, so that the functions below
 * need not check each call. */
struct document {
	xmlTextWriterPtr writer;
	bool ok;
};

static void
begin_element(struct document *document, const char *element)
{
	if (xmlTextWriterStartElement(document->writer, BAD_CAST element) < 0)
		document->ok = false;
}

static void
end_element(struct document *document)
{
	if (xmlTextWriterEndElement(document->writer) < 0)
		document->ok = false;
}

/* Returns true if the text is UTF-8. libxml2 would only warn about other bytes.
 */
static bool
is_text(const char *value)
{
	return xmlCheckUTF8(BAD_CAST value) == 1;
}

static void
set_attribute(struct document *document, const char *name, const char *value)
{
	if (!is_text(value) || xmlTextWriterWriteAttribute(document->writer,
				   BAD_CAST name, BAD_CAST value) < 0)
		document->ok = false;
}

static void
attribute_number(struct document *document, const char *name, unsigned value,
    const char *unit)
{
	char text[32];

	snprintf(text, sizeof(text), "%u%s", value, unit);
	set_attribute(document, name, text);
}

static void
write_text(struct document *document, const char *what)
{
	if (!is_text(what) ||
	    xmlTextWriterWriteString(document->writer, BAD_CAST what) < 0)
		document->ok = false;
}

/* Writes a longdesc or shortdesc. */
static void
describe(struct document *document, const char *element, const char *what)
{
	begin_element(document, element);
	set_attribute(document, "lang", "en");
	write_text(document, what);
	end_element(document);
}

/* Uses only types that the DTD, OCF 1.1 and pcs all support. Each of "time",
 * "second" and "select" is missing in one of them. */
static const char *
content_type(enum param_type type)
{
	switch (type) {
	case PARAM_FLAG:
		return "boolean";
	case PARAM_COUNT:
		return "integer";
	case PARAM_TEXT:
	case PARAM_SECONDS:
	case PARAM_CHOICE:
		return "string";
	}
	return "string";
}

/*
 * Writes the descriptions of a parameter. The long one repeats the short one
 * and the default, because pcs shows only the long one.
 */
static void
describe_parameter(struct document *document, const struct param *row)
{
	char values[256];

	param_describe_values(row, values, sizeof(values));
	begin_element(document, "longdesc");
	set_attribute(document, "lang", "en");
	write_text(document, row->brief);
	write_text(document, ".  ");
	write_text(document, row->advice);
	write_text(document, values);
	if (row->fallback != NULL && row->fallback[0] != '\0') {
		write_text(document, " Default: ");
		write_text(document, row->fallback);
		write_text(document, ".");
	}
	end_element(document);
	describe(document, "shortdesc", row->brief);
}

static void
write_parameter(struct document *document, const struct param *row)
{
	begin_element(document, "parameter");
	set_attribute(document, "name", row->name);
	set_attribute(document, "required", row->fallback == NULL ? "1" : "0");
	/*
	 * OCF 1.1 uses the attribute "unique-group", older versions use
	 * "unique".
	 */
	set_attribute(document, "unique", row->unique ? "1" : "0");
	if (row->unique)
		set_attribute(document, "unique-group", row->name);
	set_attribute(document, "reloadable", row->reloadable ? "1" : "0");
	describe_parameter(document, row);
	begin_element(document, "content");
	set_attribute(document, "type", content_type(row->type));
	if (row->fallback != NULL)
		set_attribute(document, "default", row->fallback);
	end_element(document);
	end_element(document);
}

static void
write_action(struct document *document, const struct agent_action *action)
{
	begin_element(document, "action");
	set_attribute(document, "name", action->name);
	attribute_number(document, "timeout", action->timeout_s, "s");
	if (action->interval_s != 0)
		attribute_number(document, "interval", action->interval_s, "s");
	if (action->depth != 0)
		attribute_number(document, "depth", action->depth, "");
	if (action->role != NULL)
		set_attribute(document, "role", action->role);
	end_element(document);
}

static void
write_agent(struct document *document, const struct agent *agent)
{
	begin_element(document, "resource-agent");
	set_attribute(document, "name", agent->name);
	set_attribute(document, "version", agent->version);
	begin_element(document, "version"); /* version of OCF */
	write_text(document, "1.1");
	end_element(document);
	describe(document, "longdesc", agent->advice);
	describe(document, "shortdesc", agent->brief);
	begin_element(document, "parameters");
	for (size_t i = 0; i < agent->nparams; i++)
		write_parameter(document, &agent->params[i]);
	end_element(document);
	begin_element(document, "actions");
	for (size_t i = 0; i < agent->nactions; i++)
		write_action(document, &agent->actions[i]);
	end_element(document);
	end_element(document);
}

static bool
write_document(xmlTextWriterPtr writer, const struct agent *agent)
{
	struct document document = { writer, true };

	xmlTextWriterSetIndent(writer, 1);
	if (xmlTextWriterStartDocument(writer, NULL, NULL, NULL) < 0 ||
	    xmlTextWriterWriteDTD(writer, BAD_CAST "resource-agent", NULL,
		BAD_CAST "ra-api-1.dtd", BAD_CAST SUBSET) < 0)
		return false;
	write_agent(&document, agent);
	return xmlTextWriterEndDocument(writer) >= 0 && document.ok;
}

bool
metadata_print(const struct agent *agent, FILE *out)
{
	xmlBufferPtr buffer = xmlBufferCreate();
	xmlTextWriterPtr writer =
	    buffer != NULL ? xmlNewTextWriterMemory(buffer, 0) : NULL;
	bool ok = writer != NULL && write_document(writer, agent);
	size_t length;

	xmlFreeTextWriter(writer); /* flushes into the buffer */
	length = ok ? (size_t)xmlBufferLength(buffer) : 0;
	if (ok)
		ok = fwrite(xmlBufferContent(buffer), 1, length, out) ==
			 length &&
		     fflush(out) == 0;
	xmlBufferFree(buffer);
	return ok;
}

/* Escapes characters that have a meaning for roff: backslashes, hyphens, and
 * requests at the beginning of a line. */
static void
put_text(FILE *out, const char *text)
{
	bool line_begins = true;

	for (const char *p = text; *p != '\0'; p++) {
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

/* Returns the position of the last blank in the first `length` bytes, or length
 * if there is none. */
static size_t
last_blank(const char *text, size_t length)
{
	for (size_t i = length; i > 0; i--)
		if (text[i] == ' ')
			return i;
	return length;
}

/*
 * Writes the text's paragraphs, which are separated by empty lines. The roff
 * request break_with is put between them.
 */
static void
put_paragraphs(FILE *out, const char *text, const char *break_with)
{
	char line[512];

	while (*text != '\0') {
		size_t length = strcspn(text, "\n");

		/* Split a long line; roff joins the pieces. */
		if (length >= sizeof(line))
			length = last_blank(text, sizeof(line) - 1);
		memcpy(line, text, length);
		line[length] = '\0';
		put_text(out, line);
		fputc('\n', out);
		text += length;
		text += *text == ' ' || *text == '\n';
		if (*text == '\n')
			fprintf(out, "%s\n", break_with);
		text += strspn(text, "\n");
	}
}

static void
put_upper(FILE *out, const char *text)
{
	for (const char *p = text; *p != '\0'; p++)
		fputc(toupper((unsigned char)*p), out);
}

static void
put_head(FILE *out, const struct agent *agent)
{
	fputs(".TH OCF_GAUSSHA_", out);
	put_upper(out, agent->name);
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
