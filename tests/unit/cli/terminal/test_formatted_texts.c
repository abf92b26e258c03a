/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/terminal/formatted_texts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/remote/envelope.h"
#include "tests/unit/check.h"

static void
add(const char *english, const char *translation)
{
	formatted_texts_add(formatted_texts_key(english), translation);
}

static void
only_the_whole_text_is_found_and_the_oldest_is_forgotten(void)
{
	char english[32];

	CHECK(formatted_texts_open());
	add("n2 is away", "A");
	CHECK_STR(formatted_texts_find("n2 is away"), "A");
	CHECK(formatted_texts_find("n2 is awa") == NULL);
	for (unsigned i = 0; i < 5000; i++) {
		snprintf(english, sizeof(english), "file %u", i);
		add(english, "B");
	}
	CHECK(formatted_texts_find("n2 is away") == NULL);
	CHECK_STR(formatted_texts_find("file 4999"), "B");
}

static void
a_childs_translation_reaches_its_parent(void)
{
	pid_t child;

	CHECK(formatted_texts_open());
	child = fork();
	if (child == 0) {
		add("it has failed", "A");
		_exit(0);
	}
	CHECK_EQ(waitpid(child, NULL, 0), child);
	CHECK_STR(formatted_texts_find("it has failed"), "A");
}

static void
the_translations_of_another_node_come_before_its_reply(void)
{
	static struct envelope reply;
	char *output = NULL;
	size_t size;
	FILE *out = open_memstream(&output, &size);
	struct why why;

	CHECK(out != NULL && formatted_texts_open());
	add("no room", "\"\xe6\xbb\xa1\"\n");
	formatted_texts_print(out);
	fputs("{\"data\":{},\"result\":\"failed\",\"reason\":\"no room\"}\n",
	    out);
	CHECK(fclose(out) == 0 && formatted_texts_open());
	CHECK(envelope_parse_reply(output, NULL, &reply, &why));
	CHECK(formatted_texts_find(reply.reason) == NULL);
	formatted_texts_parse(output, formatted_texts_add);
	CHECK_STR(formatted_texts_find(reply.reason), "\"\xe6\xbb\xa1\"\n");
	envelope_close(&reply);
	free(output);
}

static void
a_request_gets_the_language_only_if_that_fits(void)
{
	static struct envelope request;
	char text[64] = "{\"command\":\"check\"}";
	struct why why;

	envelope_add_language(text, strlen(text) + 8, "zh_CN");
	CHECK_STR(text, "{\"command\":\"check\"}");
	envelope_add_language(text, sizeof(text), "zh_CN");
	CHECK(envelope_parse_request(text, NULL, &request, &why));
	CHECK_STR(request.language, "zh_CN");
	envelope_close(&request);
}

CHECK_CASES(only_the_whole_text_is_found_and_the_oldest_is_forgotten,
    a_childs_translation_reaches_its_parent,
    the_translations_of_another_node_come_before_its_reply,
    a_request_gets_the_language_only_if_that_fits)
