/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/pcsd_status.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "cli/items.h"
#include "cli/setup/pcsd_host.h"
#include "cli/tool.h"
#include "lib/run.h"

#define OUTPUT_MAX 131072

/* The beginnings of lines in pcs's output.  It shows the connection to each
 * node as curl does: "*" is information about it, "<" a header of the reply. */
#define REPLY   "Communication debug info for calling: https://"
#define SUBJECT "subject: "
#define DATE    "< Date: "

/* Returns true if the output has "n1: Online". */
static bool
says_online(const char *text, const char *name)
{
	char line[96];

	snprintf(line, sizeof(line), "%s: Online", name);
	return strstr(text, line) != NULL;
}

/* url: "10.0.0.12:2224/remote/check_auth" or "[fd00::12]:2224/..." */
static struct create_pcsd *
find_node(const char *url, struct create_facts *facts)
{
	bool is_v6 = url[0] == '[';
	char address[64];

	snprintf(address, sizeof(address), "%.*s",
	    (int)strcspn(url + is_v6, is_v6 ? "]" : ":/"), url + is_v6);
	for (unsigned i = 0; i < facts->nnodes; i++)
		for (unsigned a = 0; a < facts->nodes[i].naddresses; a++)
			if (items_same(facts->nodes[i].addresses[a], address))
				return &facts->pcsd[i];
	return NULL;
}

/* pcsd makes its certificate for the name of its host.  An administrator's own
 * certificate need not have that name. */
static void
parse_subject(const char *subject, size_t n, struct create_pcsd *pcsd)
{
	char text[256];
	const char *name;

	snprintf(text, sizeof(text), "%.*s", (int)n, subject);
	name = strstr(text, "CN=");
	if (name == NULL || strstr(text, "O=pcsd") == NULL)
		return;
	snprintf(pcsd->hostname, sizeof(pcsd->hostname), "%.*s",
	    (int)strcspn(name + 3, ".,; \r"), name + 3);
}

static void
parse_date(const char *date, int64_t now, struct create_pcsd *pcsd)
{
	struct tm tm = { .tm_isdst = 0 };

	if (strptime(date, "%a, %d %b %Y %H:%M:%S GMT", &tm) != NULL)
		pcsd->ahead_s = (int64_t)timegm(&tm) - now;
}

void
pcsd_status_parse(const char *output, int64_t now, struct create_facts *facts)
{
	struct create_pcsd *pcsd = NULL;

	for (size_t n; *output != '\0'; output += n + (output[n] == '\n')) {
		const char *subject;

		n = strcspn(output, "\n");
		subject = memmem(output, n, SUBJECT, strlen(SUBJECT));
		if (strncmp(output, REPLY, strlen(REPLY)) == 0)
			pcsd = find_node(output + strlen(REPLY), facts);
		else if (pcsd == NULL)
			continue;
		else if (strncasecmp(output, DATE, strlen(DATE)) == 0)
			parse_date(output + strlen(DATE), now, pcsd);
		else if (output[0] == '*' && subject != NULL)
			parse_subject(
			    subject, n - (size_t)(subject - output), pcsd);
	}
}

void
pcsd_status_look(struct create_facts *facts)
{
	const char *argv[OPERANDS_MAX + 5] = { "pcs", "--debug", "pcsd",
		"status" };
	static char output[OUTPUT_MAX];
	static struct run tool;
	int64_t begun = time(NULL), ended;
	struct why why;

	for (unsigned i = 0; i < facts->nnodes; i++)
		argv[4 + i] = facts->nodes[i].name;
	/* pcs fails if a node is offline, but still prints the status of all
	 * nodes. */
	(void)tool_run_into(argv,
	    moment_after(moment_now(), PCSD_HOST_REPLY_MS), &tool, output,
	    sizeof(output), &why);
	facts->is_authorised = true;
	for (unsigned i = 0; i < facts->nnodes; i++)
		facts->is_authorised &=
		    says_online(output, facts->nodes[i].name);
	ended = time(NULL);
	pcsd_status_parse(output, ended, facts);
	/* A reply may be as old as the command. */
	for (unsigned i = 0; i < facts->nnodes; i++)
		if (facts->pcsd[i].ahead_s < 0 &&
		    facts->pcsd[i].ahead_s >= begun - ended)
			facts->pcsd[i].ahead_s = 0;
	/* The output has the keys by which pcsd identifies this node. */
	explicit_bzero(output, sizeof(output));
}
