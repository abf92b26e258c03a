/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/installation.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>

#include "lib/moment.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

/* A file system whose server never answers, as a network disk that is away.
 * Returns its descriptor, or -1 where the kernel has none. */
static int
hang(const char *directory)
{
	int fd = open("/dev/fuse", O_RDWR | O_CLOEXEC);
	char options[128];

	snprintf(options, sizeof(options),
	    "fd=%d,rootmode=40000,user_id=0,group_id=0,allow_other", fd);
	if (fd >= 0 && unshare(CLONE_NEWNS) == 0 &&
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
	    mount("none", directory, "fuse", 0, options) == 0)
		return fd;
	if (fd >= 0)
		close(fd);
	return -1;
}

static enum ocf_status
check(const struct instance *instance, struct why *why)
{
	return installation_check(instance, why);
}

static void
an_installation_whose_disk_is_away_is_given_up_soon(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct moment begun = moment_now();
	struct why why = { "" };
	int fd = geteuid() == 0 ? hang(scratch.gausshome) : -1;

	if (fd >= 0) {
		alarm(20);
		CHECK_EQ(check(&instance, &why), OCF_ERR_GENERIC);
		CHECK_HAS(why.text, "does not answer");
		CHECK_SPEED(moment_between_ms(begun, moment_now()), 10000);
		alarm(0);
		CHECK_EQ(umount2(scratch.gausshome, MNT_DETACH), 0);
		close(fd);
	}
	CHECK_EQ(check(&instance, &why), OCF_SUCCESS);
	scratch_drop(&scratch);
}

CHECK_CASES(an_installation_whose_disk_is_away_is_given_up_soon)
