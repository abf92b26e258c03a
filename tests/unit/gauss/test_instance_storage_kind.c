/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/instance.h"

#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct why why;

static bool
is_refused(const struct scratch *scratch, const char *conf, const char *words)
{
	struct instance instance = scratch_instance(scratch);

	scratch_file(scratch, "postgresql.conf", conf);
	return !instance_storage_is_supported(&instance, &why) &&
	       HAS_STR(why.text, words);
}

static void
what_chooses_its_own_primary_is_refused_by_name(void)
{
	struct scratch scratch = scratch_make();

	CHECK(is_refused(&scratch, "enable_dcf = on\n", "enable_dcf = on"));
	CHECK(is_refused(&scratch, "ss_enable_dms='true'\n", "ss_enable_dms"));
	CHECK(is_refused(&scratch, "ss_enable_dss = 1\n", "ss_enable_dss"));
	scratch_drop(&scratch);
}

static void
streaming_replication_is_supported(void)
{
	static const char *const confs[] = { "", "enable_dcf = off\n",
		"#enable_dcf = on\n", "ss_enable_dms = o\n",
		"enable_dcf = on\nenable_dcf = off\n" };
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);

	for (size_t i = 0; i < sizeof(confs) / sizeof(confs[0]); i++) {
		scratch_file(&scratch, "postgresql.conf", confs[i]);
		CHECK(instance_storage_is_supported(&instance, &why));
	}
	scratch_drop(&scratch);
	CHECK(instance_storage_is_supported(&instance, &why));
}

CHECK_CASES(what_chooses_its_own_primary_is_refused_by_name,
    streaming_replication_is_supported)
