/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/markers/restore_files.h"

#include <errno.h>
#include <string.h>

#include "gauss/instance.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

/* As the server writes it: numbers, and behind them the text of an archive. */
static size_t
state_of(const char *text, char ret_state[512])
{
	static const char numbers[] = "\xa1\x1c\x05\x01\0\0\0\x02from\0\0\x01;";
	size_t n = sizeof(numbers);

	memcpy(ret_state, numbers, n);
	memcpy(ret_state + n, text, strlen(text));
	return n + strlen(text);
}

static void
the_flag_behind_the_prefix_counts(void)
{
	static const struct {
		const char *text;
		bool is_one;
	} rows[] = {
		{ "OBS;obs.example;bucket;key;secret;prefix;1;0", true },
		{ "OBS;obs.example;bucket;key;secret;prefix;1;1", true },
		{ "obs.example;bucket;key;secret;prefix;1;0", true },
		{ "NAS;/archive;1;0", true },
		{ "OBS;obs.example;bucket;key;secret;prefix;0;0", false },
		{ "OBS;obs.example;bucket;key;secret;prefix;0;1", false },
		{ "NAS;/archive;0;1", false },
		{ ";1;0", false },
		{ "", false },
	};
	char state[512];

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		CHECK_EQ(
		    restore_slot_is_one(state, state_of(rows[i].text, state)),
		    rows[i].is_one);
	CHECK(!restore_slot_is_one("", 0));
}

static void
make_directory(const struct scratch *scratch, const char *path)
{
	if ((mkdir(path, 0700) != 0 && errno != EEXIST) ||
	    chown(path, scratch->uid, scratch->gid) != 0)
		perror(path);
}

static void
write_state(const struct scratch *scratch, const char *slot, const char *text)
{
	char path[512];

	snprintf(path, sizeof(path), "%s/pg_replslot", scratch->datadir);
	make_directory(scratch, path);
	snprintf(
	    path, sizeof(path), "%s/pg_replslot/%s", scratch->datadir, slot);
	make_directory(scratch, path);
	strcat(path, "/state");
	scratch_write(scratch, path, text);
}

static void
the_slot_is_found_among_others(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = { .uid = scratch.uid, .gid = scratch.gid };
	char name[RECOVERY_SLOT_MAX] = "";

	strcpy(instance.datadir, scratch.datadir);
	CHECK(!restore_slot_find(&instance, name));
	write_state(&scratch, "dn_2", "numbers");
	write_state(&scratch, "archive", "NAS;/archive;0;1");
	write_state(&scratch, "no'name", "NAS;/archive;1;1");
	CHECK(!restore_slot_find(&instance, name));
	write_state(&scratch, "from_obs", "NAS;/archive;1;0");
	CHECK(restore_slot_find(&instance, name));
	CHECK_STR(name, "from_obs");
	scratch_drop(&scratch);
}

static struct restore_mark mark;

static void
a_mark_has_time_term_and_origin(void)
{
	CHECK(restore_mark_parse("1800000000 7 n2:/data/my db\n", &mark));
	CHECK(IS_EQ(mark.time_s, 1800000000) && IS_EQ(mark.term, 7));
	CHECK_STR(mark.origin, "n2:/data/my db");
}

static void
any_other_text_is_no_restore(void)
{
	static const char *const texts[] = { "", "5", "5 7\n", "5 7 n2:/a",
		"-5 7 n2:/a\n", "4294967296 7 n2:/a\n",
		"5 99999999999999999999 n2:/a\n", "5 7 n2:/a\nmore\n" };

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		mark.time_s = 1;
		CHECK(!restore_mark_parse(texts[i], &mark) &&
		      IS_EQ(mark.time_s, 0));
	}
}

CHECK_CASES(the_flag_behind_the_prefix_counts, the_slot_is_found_among_others,
    a_mark_has_time_term_and_origin, any_other_text_is_no_restore)
