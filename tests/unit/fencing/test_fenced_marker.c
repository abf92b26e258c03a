/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fencing/fenced_marker.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static char directory[] = "/tmp/gaussha-tombstone-XXXXXX";
static char path[128];

static void
begin(const char *name)
{
	snprintf(path, sizeof(path), "%s/%s", directory, name);
	fenced_marker_use(path);
}

static void
while_it_is_there_nothing_is_started_and_the_reason_is_told(void)
{
	struct why why = { "" };

	begin("fenced");
	CHECK(!fenced_marker_forbids(&why));
	CHECK(fenced_marker_set("another node had it fenced", &why));
	CHECK(fenced_marker_forbids(&why));
	CHECK_HAS(why.text, "was fenced");
	CHECK_HAS(why.text, "another node had it fenced");
	CHECK(fenced_marker_forbids(NULL));
	fenced_marker_remove();
	CHECK(!fenced_marker_forbids(&why));
	fenced_marker_remove();
}

static void
it_is_set_again_over_one_that_is_there(void)
{
	struct why why = { "" };

	begin("fenced");
	CHECK(fenced_marker_set("a reason that is rather long", &why));
	CHECK(fenced_marker_set("short", &why));
	CHECK(fenced_marker_forbids(&why));
	CHECK_HAS(why.text, "short");
	CHECK_LACKS(why.text, "long");
	fenced_marker_remove();
}

/* An empty one, as of a full file system, forbids all the same. */
static void
one_without_a_word_in_it_still_forbids(void)
{
	struct why why = { "" };
	FILE *file;

	begin("fenced");
	file = fopen(path, "w");
	CHECK(file != NULL && IS_EQ(fclose(file), 0));
	CHECK(fenced_marker_forbids(&why));
	fenced_marker_remove();
}

static void
what_cannot_be_set_is_told_and_no_link_is_followed(void)
{
	struct why why = { "" };
	char target[160];

	begin("nowhere/fenced");
	CHECK(!fenced_marker_set("reason", &why));
	CHECK_HAS(why.text, "nowhere");
	begin("link");
	snprintf(target, sizeof(target), "%s/elsewhere", directory);
	CHECK_EQ(symlink(target, path), 0);
	CHECK(!fenced_marker_set("reason", &why));
	CHECK_NE(access(target, F_OK), 0);
	CHECK(fenced_marker_forbids(&why));
	CHECK_HAS(why.text, "may have been fenced");
	CHECK_EQ(unlink(path), 0);
}

static void
make_directory(void)
{
	CHECK(mkdtemp(directory) != NULL);
}

static void
remove_directory(void)
{
	CHECK_EQ(rmdir(directory), 0);
}

CHECK_CASES_WITH(make_directory, remove_directory,
    while_it_is_there_nothing_is_started_and_the_reason_is_told,
    it_is_set_again_over_one_that_is_there,
    one_without_a_word_in_it_still_forbids,
    what_cannot_be_set_is_told_and_no_link_is_followed)
