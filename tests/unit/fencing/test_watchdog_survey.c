/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The survey of watchdogs in made-up trees of /dev, /sys and /proc. Links to
 * harmless character devices stand for the watchdogs.
 */
#include "fencing/watchdog_survey.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/unit/check.h"

#define FIRST                                                                  \
	"ln -s /dev/null dev/watchdog; ln -s /dev/zero dev/watchdog0; "        \
	"mkdir -p $W0/device; "
#define SOFTDOG                                                                \
	"ln -s /dev/full dev/watchdog1; mkdir -p $W1 sys/module/softdog; "
#define NAMED                                                                  \
	"echo iTCO_wdt >$W0/identity; echo Software Watchdog >$W1/identity; "
#define IPMI                                                                    \
	"ln -s /dev/null dev/watchdog; P=sys/module/ipmi_watchdog/parameters; " \
	"mkdir -p $P; echo reset >$P/action; echo 0 >$P/pretimeout; "

static char root[32];
static struct watchdog_survey survey;
static const struct watchdog_traits *const found = survey.devices;

static void
in_root(const char *script)
{
	char command[2048];

	snprintf(command, sizeof(command),
	    "set -e; cd %s; W0=sys/class/watchdog/watchdog0; "
	    "W1=sys/class/watchdog/watchdog1; mkdir -p dev proc; %s",
	    root, script);
	CHECK_EQ(system(command), 0);
}

/* Returns whether the tree is that of a virtual machine. */
static bool
look(const char *wanted, const char *script)
{
	bool is_virtual;

	strcpy(root, "/tmp/watchdog-test-XXXXXX");
	if (mkdtemp(root) == NULL)
		exit(1);
	in_root(script);
	is_virtual = watchdog_survey_is_virtual(root);
	watchdog_survey(root, wanted, is_virtual, &survey);
	watchdog_survey_holders(root, &survey);
	in_root("rm -r \"$PWD\"");
	return is_virtual;
}

static bool
is(unsigned i, const char *path, const char *identity)
{
	return IS_LT(i, survey.n) && IS_STR(found[i].path, path) &&
	       IS_STR(found[i].identity, identity);
}

static void
each_device_is_listed_once_with_its_attributes(void)
{
	look(WATCHDOG_DEFAULT, FIRST SOFTDOG NAMED
	    "echo 0x0400 >$W0/options; echo 0x8180 >$W1/options; "
	    "echo 5 >$W0/min_timeout; echo 1 >$W1/nowayout");
	CHECK(IS_EQ(survey.n, 2) && is(0, "/dev/watchdog", "iTCO_wdt") &&
	      is(1, "/dev/watchdog1", WATCHDOG_SOFTDOG));
	CHECK(found[0].is_alarm_only && found[0].lacks_magic_close &&
	      IS_EQ(found[0].least_s, 5) && !found[0].is_nowayout);
	CHECK(!found[1].is_alarm_only && !found[1].lacks_magic_close &&
	      found[1].is_nowayout && !found[1].is_disarmed);
	look(WATCHDOG_DEFAULT, "");
	CHECK_EQ(survey.n, 0);
}

static void
a_named_device_is_the_only_one_under_any_name(void)
{
	look("/dev/watchdog0", FIRST SOFTDOG NAMED);
	CHECK(IS_EQ(survey.n, 1) && is(0, "/dev/watchdog0", "iTCO_wdt"));
	look("/dev/dog", FIRST SOFTDOG NAMED "ln -s watchdog1 dev/dog");
	CHECK(IS_EQ(survey.n, 1) && is(0, "/dev/dog", WATCHDOG_SOFTDOG));
	look("/dev/watchdog2", FIRST SOFTDOG NAMED);
	CHECK_EQ(survey.n, 0);
}

static void
without_attributes_the_driver_tells_the_identity(void)
{
	look(WATCHDOG_DEFAULT, FIRST SOFTDOG
	    "ln -s ../../bus/platform/drivers/iTCO_wdt $W0/device/driver");
	CHECK(is(0, "/dev/watchdog", "iTCO_wdt") &&
	      is(1, "/dev/watchdog1", WATCHDOG_SOFTDOG));
	CHECK(!found[0].lacks_magic_close);
	look(WATCHDOG_DEFAULT, FIRST SOFTDOG);
	CHECK(is(0, "/dev/watchdog", ""));
}

/* As the lab's watchdog on a host that has a real one. */
static void
a_file_is_not_taken_for_the_kernels_device(void)
{
	look(WATCHDOG_DEFAULT, "touch dev/watchdog; mkdir -p $W0 $W1; " NAMED);
	CHECK(IS_EQ(survey.n, 1) && is(0, "/dev/watchdog", ""));
}

static void
ipmi_is_known_by_its_module(void)
{
	look(WATCHDOG_DEFAULT, IPMI SOFTDOG);
	CHECK(IS_EQ(survey.n, 2) && is(0, "/dev/watchdog", WATCHDOG_IPMI));
	CHECK(!found[0].is_disarmed && !found[0].is_nowayout);
	look(WATCHDOG_DEFAULT,
	    IPMI "echo none >$P/action; "
		 "echo 9 >$P/pretimeout; echo Y >$P/nowayout");
	CHECK(found[0].is_disarmed && IS_EQ(found[0].least_s, 10) &&
	      found[0].is_nowayout);
	/* Loaded too late, it gets no device. */
	look(
	    WATCHDOG_DEFAULT, IPMI "mkdir -p $W0; echo iTCO_wdt >$W0/identity");
	CHECK(is(0, "/dev/watchdog", "iTCO_wdt"));
}

static void
softdogs_options_are_in_the_kernels_log(void)
{
	look(WATCHDOG_DEFAULT, SOFTDOG
	    "echo '6,7,8,-;softdog: initialized. soft_noboot=1 soft_margin=60 sec' >dev/kmsg");
	CHECK(IS_EQ(survey.n, 1) && found[0].is_disarmed);
	look(WATCHDOG_DEFAULT, SOFTDOG
	    "echo '6,7,8,-;softdog: initialized. soft_noboot=0 soft_margin=60 sec' >dev/kmsg");
	CHECK(IS_EQ(survey.n, 1) && !found[0].is_disarmed);
	CHECK(watchdog_survey_disarms_softdog("softdog.ko soft-noboot=\"1\""));
	CHECK(!watchdog_survey_disarms_softdog("soft_noboot=1 soft_noboot=0"));
	CHECK(watchdog_survey_disarms_softdog("soft_reboot_cmd=recovery"));
	CHECK(!watchdog_survey_disarms_softdog(
	    "soft_reboot_cmd=<not set> soft_active_on_boot=0"));
	CHECK(!watchdog_survey_disarms_softdog("soft_panic=1 soft_noboot"));
}

static void
holders_are_found_under_either_name(void)
{
	look(WATCHDOG_DEFAULT, FIRST SOFTDOG NAMED
	    "hold() { mkdir -p proc/$1/fd; echo $2 >proc/$1/comm; ln -s $3 proc/$1/fd/5; }; "
	    "hold 1 systemd /dev/watchdog1; hold 7 gausshad /dev/watchdog1; "
	    "hold 8 sbd /dev/watchdog0; hold 9 sh /dev/tty");
	CHECK(IS_STR(found[0].holder, "sbd") && !found[0].is_keepers);
	CHECK(IS_EQ(found[1].holder[0], '\0') && found[1].is_keepers);
}

static void
a_virtual_machine_is_known_by_processor_or_firmware(void)
{
	CHECK(look("/none", "echo 'flags : fpu hypervisor nx' >proc/cpuinfo"));
	CHECK(!look("/none", "echo 'flags : fpu vmx nx' >proc/cpuinfo"));
	CHECK(look("/none",
	    "D=sys/class/dmi/id; mkdir -p $D; echo QEMU >$D/sys_vendor"));
	CHECK(look("/none",
	    "D=sys/class/dmi/id; mkdir -p $D; echo KVM >$D/product_name"));
}

CHECK_CASES(each_device_is_listed_once_with_its_attributes,
    a_named_device_is_the_only_one_under_any_name,
    without_attributes_the_driver_tells_the_identity,
    a_file_is_not_taken_for_the_kernels_device, ipmi_is_known_by_its_module,
    softdogs_options_are_in_the_kernels_log,
    holders_are_found_under_either_name,
    a_virtual_machine_is_known_by_processor_or_firmware)
