/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * released_readers.h - where the releases up to 0.7.0 declare what read.c
 * calls.
 */
#ifndef TESTS_COMPAT_RELEASED_READERS_H
#define TESTS_COMPAT_RELEASED_READERS_H

#if RELEASE > 500
#include "cli/check/check_corosync.h"
#include "cli/check/check_host.h"
#include "cli/check/logind.h"
#include "cli/corosync_settings.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/password.h"
#include "cpg/corosync_conf.h"
#include "gauss/files/conf_file.h"
#include "gauss/files/file_system.h"
#include "gauss/files/hba.h"
#include "gauss/files/replconninfo.h"
#include "gauss/instance.h"
#include "gauss/programs/server_environment.h"
#include "lib/why.h"
#define DATA(instance) (instance)
#else
#include "cpg/quorum/corosync_conf.h"
#include "gauss/instance.h"
#include "ocf/why.h"
#if RELEASE >= 500
#include "cli/adopt/adopt_managers.h"
#include "cli/common/hba.h"
#include "cli/common/profile.h"
#include "cli/common/sbd.h"
#include "cli/common/settings.h"
#include "cli/observe/logind.h"
#include "cli/plan/password.h"
#include "gauss/files/conf_file.h"
#include "gauss/files/replconninfo.h"
#include "gauss/files/unmounted.h"
#include "gauss/programs/login_limits.h"
#include "gauss/programs/server_environment.h"
#define DATA(instance) (instance)
#else
#include "cli/hba.h"
#include "cli/sbd.h"
#include "cli/settings.h"
#include "gauss/conf_file.h"
#include "gauss/replconninfo.h"
#define DATA(instance) (instance)->datadir
#if RELEASE >= 408
#include "cli/adopt_managers.h"
#include "cli/logind.h"
#include "gauss/login_limits.h"
#include "gauss/server_environment.h"
#endif
#endif

/* Their names up to 0.5.0. */
#define corosync_parse_sbd_timeout_s sbd_read_watchdog_s
#define file_system_find_unmounted   unmounted_find
#define server_limits_parse          login_limits_parse
#define host_profile_names_libraries profile_names_libraries
#endif

#endif
