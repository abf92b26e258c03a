/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_proof.h"

#include "backup/probackup.h"
#include "gauss/sessions/server_text.h"
#include "tests/unit/check.h"

#define OUTCOME(...) decide_proof_outcome(&(struct proof_facts){ __VA_ARGS__ })

static void
only_an_undisturbed_recovery_condemns_a_backup(void)
{
	CHECK_EQ(OUTCOME(.has_begun = true), PROOF_FAILED);
	CHECK_EQ(OUTCOME(.has_begun = false), PROOF_NOT_TRIED);
	CHECK_EQ(
	    OUTCOME(.has_begun = true, .was_stopped = true), PROOF_NOT_TRIED);
	CHECK_EQ(
	    OUTCOME(.has_begun = true, .lacks_memory = true), PROOF_NOT_TRIED);
	CHECK_EQ(
	    OUTCOME(.has_begun = true, .has_new_term = true), PROOF_NOT_TRIED);
	CHECK_EQ(
	    OUTCOME(.was_stopped = true, .is_disk_full = true), PROOF_NO_ROOM);
}

static bool
blames_backup(const char *line)
{
	struct probackup_report report = { 0 };

	probackup_read_line(&report, line);
	return report.is_damaged;
}

static void
a_failure_of_the_node_is_not_blamed_on_the_backup(void)
{
	CHECK(blames_backup("ERROR: Backup T3X9QK is corrupt."));
	CHECK(!blames_backup(
	    "ERROR: Cannot write to file \"x\": Input/output error"));
	CHECK(!blames_backup("WARNING: Backup T3X9QK has status: DONE"));
	CHECK(blames_backup(
	    "WARNING: Invalid CRC of backup file \"x\" : 1. Expected 2"));
	CHECK(blames_backup(
	    "ERROR: An error occured during metadata decompression for file \"x\": data error"));
}

static void
only_signs_of_damage_are_damage(void)
{
	static const struct {
		const char *sqlstate, *message;
		enum read_result result;
	} errors[] = {
		{ "XX001", "invalid page in block 2", READ_DAMAGED },
		{ "XX002", "index contains corrupted page", READ_DAMAGED },
		{ "58P01", "could not open file", READ_DAMAGED },
		{ "", "invalid page in block 0 of relation", READ_DAMAGED },
		{ "42501", "permission denied for relation w", READ_REFUSED },
		{ "42501", "permission denied for relation could not open file",
		    READ_REFUSED },
		{ "YY003", "Lock wait timeout", READ_REFUSED },
		{ "XX000", "can not access recycle object", READ_REFUSED },
		{ "53200", "out of memory", READ_DISTURBED },
		{ "YY006", "memory is temporarily unavailable",
		    READ_DISTURBED },
		{ "57P01", "terminating connection", READ_DISTURBED },
		{ "58030", "Input/output error", READ_DISTURBED },
		{ "", "the database has cut the connection", READ_DISTURBED },
	};

	for (size_t i = 0; i < sizeof(errors) / sizeof(errors[0]); i++)
		CHECK_EQ(decide_proof_error(errors[i].sqlstate,
			     server_text_is_damaged_login(errors[i].message)
				 ? WHY_DAMAGED
				 : WHY_GENERIC),
		    errors[i].result);
}

static void
the_limit_grows_with_the_backup(void)
{
	CHECK_EQ(decide_proof_limit_ms(0) / 3600000, 6);
	CHECK_EQ(decide_proof_limit_ms(UINT64_C(1) << 40) / 3600000, 80);
}

static void
the_nodes_database_keeps_its_disk_and_memory(void)
{
	CHECK(!decide_proof_fills_disk(789, 1000, 80));
	CHECK(decide_proof_fills_disk(790, 1000, 80));
	CHECK(!decide_proof_fills_disk(999, 1000, 0));
	CHECK_EQ(decide_proof_reserve_mb(4000), 200);
	CHECK_EQ(decide_proof_reserve_mb(400000), 1024);
	CHECK_EQ(decide_proof_server_mb(UINT64_C(1) << 30), 512 + 2048);
}

CHECK_CASES(the_nodes_database_keeps_its_disk_and_memory,
    only_signs_of_damage_are_damage, the_limit_grows_with_the_backup,
    only_an_undisturbed_recovery_condemns_a_backup,
    a_failure_of_the_node_is_not_blamed_on_the_backup)
