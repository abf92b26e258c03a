/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/upgrade.h"

#include "gauss/files/small_file.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define NEW     UPGRADE_STORE "/new"
#define OLD     UPGRADE_STORE "/old"
#define VERSION "openGauss-Server-6.0.2\r\n92.974\r\n"

static struct scratch scratch;
static struct instance instance;
static struct why why;

static void
write_file(const char *name, const char *text)
{
	char path[PATH_MAX];

	scratch_write(
	    &scratch, upgrade_store_path(&instance, name, path), text);
}

/* The old release has no version.cfg. */
static void
set_up(void)
{
	static const char *const directories[] = { UPGRADE_STORE,
		UPGRADE_STORE "/parts", OLD, NEW, NEW "/bin" };
	char path[PATH_MAX];

	scratch = scratch_make();
	instance = scratch_instance(&scratch);
	strcpy(instance.gausshome, scratch.gausshome);
	for (size_t i = 0; i < sizeof(directories) / sizeof(*directories); i++)
		scratch_directory(&scratch,
		    upgrade_store_path(&instance, directories[i], path), 0755);
	write_file("bin/gs_ctl", "old");
	write_file(NEW "/bin/gs_ctl", "new");
	write_file(NEW "/version.cfg", VERSION);
	write_file(UPGRADE_STORE "/version.cfg", VERSION);
	write_file(UPGRADE_STORE "/parts/bin", "");
	write_file(UPGRADE_STORE "/parts/version.cfg", "");
}

static void
tear_down(void)
{
	scratch_drop(&scratch);
}

/* Returns the installed release, or the reason for the failure. */
static const char *
switch_to(const char *state)
{
	if (upgrade_store_switch(&instance, upgrade_state_parse(state), &why))
		CHECK_GT(small_file_read(scratch.gausshome, "bin/gs_ctl",
			     why.text, sizeof(why.text)),
		    0);
	return why.text;
}

static void
each_phase_gets_its_programs(void)
{
	CHECK_STR(switch_to("92862:92974:preparing"), "old");
	CHECK_STR(switch_to("92862:92974:switching"), "new");
	CHECK_STR(switch_to("92862:92974:undoing"), "new");
	CHECK_EQ(upgrade_store_number(&instance, "."), 92974);
	CHECK_STR(switch_to("92862:92974:reverting"), "old");
	CHECK_STR(switch_to("92862:92974:undone"), "old");
	CHECK_EQ(upgrade_store_number(&instance, "."), 0);
	CHECK_STR(switch_to("92862:92974:committed"), "new");
}

static void
a_power_cut_between_two_renames_is_mended_in_both_directions(void)
{
	CHECK_EQ(chdir(scratch.gausshome), 0);
	CHECK_EQ(rename("bin", OLD "/bin"), 0);
	CHECK_STR(switch_to("92862:92974:reverting"), "old");
	CHECK_EQ(rename("bin", OLD "/bin"), 0);
	CHECK_STR(switch_to("92862:92974:switching"), "new");
}

static void
a_node_without_the_release_does_not_start(void)
{
	CHECK_HAS(switch_to("92862:92980:applied"), "upgrade --archive");
	write_file("version.cfg", "openGauss-Server-5.0.3\n92.862\n");
	CHECK_HAS(switch_to("92862:92980:committed"), "upgrade --archive");
	CHECK_STR(switch_to("92862:92980:undone"), "old");
}

static void
an_invalid_parameter_starts_nothing(void)
{
	CHECK_HAS(switch_to("applied"), "invalid");
	CHECK_HAS(switch_to("92862:92974"), "invalid");
	CHECK_HAS(switch_to("92862:92974:"), "invalid");
	CHECK_HAS(switch_to("92862:92974:Applied"), "invalid");
	CHECK_HAS(switch_to("92974:92862:applied"), "invalid");
	CHECK_HAS(switch_to("9286:92974:applied"), "invalid");
}

static void
a_mode_that_was_ended_by_hand_is_remembered(void)
{
	const struct upgrade_state state = { 92862, 92974, UPGRADE_APPLIED };
	struct moment deadline = moment_after(moment_now(), 60000);

	CHECK(upgrade_store_switch(&instance, state, &why));
	CHECK(upgrade_store_set_mode(&instance, state, deadline, &why));
	CHECK(!upgrade_store_has_new_formats(&instance));
	scratch_file(&scratch, "postgresql.conf", "upgrade_mode = 0\n");
	CHECK(upgrade_store_set_mode(&instance, state, deadline, &why));
	CHECK(upgrade_store_has_new_formats(&instance));
}

CHECK_CASES_WITH(set_up, tear_down, a_mode_that_was_ended_by_hand_is_remembered,
    each_phase_gets_its_programs,
    a_power_cut_between_two_renames_is_mended_in_both_directions,
    a_node_without_the_release_does_not_start,
    an_invalid_parameter_starts_nothing)
