/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/thread_pool.h"

#include "gauss/files/conf_file.h"
#include "gauss/files/setting_value.h"
#include "ocf/why.h"

/* The default is off. */
bool
thread_pool_is_off(const struct instance *instance)
{
	struct conf_setting pool = { .name = "enable_thread_pool" };
	struct why why;

	return conf_file_read(instance, "postgresql.conf", &pool, 1, &why) &&
	       !setting_value_is_on(pool.value);
}
