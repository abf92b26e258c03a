/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <fcntl.h>

#include "gauss/files/backup_label.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define LABEL(method, name)                                                    \
	"START WAL LOCATION: 0/5000028 (file 000000010000000000000005)\n"      \
	"CHECKPOINT LOCATION: 0/5000148\n"                                     \
	"BACKUP METHOD: " method "\n"                                          \
	"BACKUP FROM: master\n"                                                \
	"START TIME: 2027-01-04 09:00:00 UTC\n"                                \
	"LABEL: " name "\n"
#define PROBACKUP "2027-01-04 09:00:00+00 with pg_probackup"
#define WRITTEN_S 1799000000

static void
write_at(const struct scratch *scratch, const char *name, const char *text,
    struct timespec time)
{
	char path[PATH_MAX];

	scratch_file(scratch, name, text);
	snprintf(path, sizeof(path), "%s/%s", scratch->datadir, name);
	CHECK_EQ(
	    utimensat(AT_FDCWD, path, (struct timespec[]){ time, time }, 0), 0);
}

/* A start at the time 0 has never happened. */
static bool
is_removed(const char *label, time_t started_s, long started_ns)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct why why;
	int result;

	write_at(&scratch, BACKUP_LABEL_FILE, label,
	    (struct timespec){ WRITTEN_S, 500000000 });
	if (started_s != 0)
		write_at(&scratch, "postmaster.opts", "gaussdb\n",
		    (struct timespec){ started_s, started_ns });
	result = backup_label_remove_left(&instance, &why);
	CHECK_EQ(result, !scratch_has(&scratch, BACKUP_LABEL_FILE));
	CHECK_EQ(backup_label_remove_left(&instance, &why), 0);
	scratch_drop(&scratch);
	return result == 1;
}

static void
the_label_of_a_crashed_primary_is_removed(void)
{
	CHECK(
	    is_removed(LABEL("pg_start_backup", PROBACKUP), WRITTEN_S - 60, 0));
}

static void
an_unpacked_backup_keeps_its_label_also_after_a_failed_start(void)
{
	const char *label = LABEL("pg_start_backup", PROBACKUP);

	CHECK(!is_removed(label, 0, 0));
	CHECK(!is_removed(label, WRITTEN_S + 60, 0));
	CHECK(!is_removed(label, WRITTEN_S, 500000000));
	CHECK(!is_removed(label, WRITTEN_S, 600000000));
}

/* A copy by rsync has an old postmaster.opts, and so may a build. */
static void
the_labels_of_other_tools_are_kept(void)
{
	CHECK(!is_removed(
	    LABEL("pg_start_backup", "nightly"), WRITTEN_S - 60, 0));
	CHECK(!is_removed(
	    LABEL("streamed", "gs_ctl full build"), WRITTEN_S - 60, 0));
	CHECK(!is_removed(LABEL("streamed", PROBACKUP), WRITTEN_S - 60, 0));
	CHECK(!is_removed("", WRITTEN_S - 60, 0));
}

CHECK_CASES(the_label_of_a_crashed_primary_is_removed,
    an_unpacked_backup_keeps_its_label_also_after_a_failed_start,
    the_labels_of_other_tools_are_kept)
