/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io.h - the keeper's only boundary to the outside.
 *
 * The keeper reaches the clock, its event loop, files, devices and other
 * processes only through keeper->io, so that tests/simulators/keepersim can run
 * whole keepers in virtual time. tests/host/lint/structure.py checks this. The
 * exceptions are the log, and functions that run in a child process.
 *
 * A member has the name, the type and the contract of the function that it
 * calls on a real host. To add one, add it to this list, and write sim_NAME()
 * in tests/simulators/keepersim.
 */
#ifndef KEEPER_IO_H
#define KEEPER_IO_H

#include <ifaddrs.h>
#include <sys/random.h>
#include <sys/reboot.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cpg/corosync_worker.h"
#include "fencing/fenced_marker.h"
#include "fencing/watchdog.h"
#include "fencing/watchdog_survey.h"
#include "gauss/defect.h"
#include "gauss/files/small_file.h"
#include "gauss/markers/last_run.h"
#include "gauss/programs/process.h"
#include "keeper/dispatch/host.h"
#include "keeper/features/access/access_facts.h"
#include "keeper/features/access/access_persistence.h"
#include "keeper/features/cib/snapshot.h"
#include "keeper/features/replication/port_watch.h"
#include "keeper/services/sql/db_worker.h"
#include "keeper/services/sql/worker_exec.h"
#include "keeper/services/store/store.h"
#include "keeper/services/store/store_worker.h"
#include "lib/background_task.h"
#include "lib/loop.h"
#include "lib/moment.h"
#include "lib/notify.h"
#include "lib/own_files.h"
#include "lib/privilege.h"
#include "lib/proc_table.h"
#include "lib/process.h"
#include "lib/process_watch.h"
#include "lib/worker.h"
#include "links/left_out.h"
#include "links/link_worker.h"
#include "links/ring_filter.h"
#include "protocol/registry.h"
#include "protocol/repairer_file.h"

/* clang-format off */
#define KEEPER_IO(X) \
	/* Clocks, random numbers and the event loop. */ \
	X(moment_now) X(host_clock_us) X(getrandom) \
	X(loop_set) X(loop_unset) X(loop_watch) X(loop_unwatch) X(loop_end) \
	X(close) \
	/* Corosync, and the messages that nodes exchange without it. */ \
	X(corosync_worker_start) X(corosync_worker_stop) \
	X(corosync_worker_send) X(corosync_worker_receive) \
	X(corosync_worker_ask) X(corosync_worker_expect) \
	X(link_worker_start) X(link_worker_stop) \
	X(link_worker_send) X(link_worker_receive) \
	X(left_out_exists) X(left_out_prepare) X(left_out_save) \
	X(privilege_find_user) X(ring_filter_clear) \
	/* Files that survive a power cut. */ \
	X(store_worker_start) X(store_worker_stop) \
	X(store_worker_write) X(store_worker_receive) \
	X(store_list) X(store_read) X(store_load) \
	X(store_keep_as_former) \
	/* Files that the next keeper process or the agents read or write. */ \
	X(own_file_replace) X(small_file_read) X(small_file_read_head) \
	X(small_file_write_like) X(small_file_remove) \
	X(registry_init) X(registry_save) X(registry_load) X(registry_forget) \
	X(registry_is_revoked) X(repairer_file_wake) \
	X(fenced_marker_set) X(fenced_marker_forbids) X(fenced_marker_remove) \
	X(defect_file_read) X(last_run_owner) \
	/* The database server. */ \
	X(host_open_instance) X(host_may_open_again) \
	X(db_worker_start) X(db_worker_stop) \
	X(db_worker_send) X(db_worker_receive) \
	X(process_watch) X(process_is_of) X(process_signal) X(proc_stat_read) \
	X(port_probe_start) X(port_probe_poll) X(port_probe_cancel) \
	/* Pacemaker. */ \
	X(proc_find_daemon) X(cib_watch_open) X(cib_watch_read) \
	/* The watchdog, systemd and the reboot. */ \
	X(watchdog_survey) X(watchdog_survey_device) \
	X(watchdog_survey_is_virtual) \
	X(watchdog_open) X(watchdog_adopt) X(watchdog_set) X(watchdog_feed) \
	X(watchdog_stop) X(watchdog_leave) \
	X(notify_store_fd) X(notify_stored_fd) X(notify_drop_fd) \
	X(notify_alive) X(notify_tolerate) X(reboot) \
	/* Addresses and the packet filter. */ \
	X(getifaddrs) X(freeifaddrs) X(access_facts_load) \
	X(access_watch_start) X(access_watch_has_lost) \
	X(access_hold_start) X(access_hold_on_set) X(access_hold_is_in_force) \
	X(access_hold_has_lost) \
	/* Other child processes. */ \
	X(background_task_begin) X(background_task_share) \
	X(worker_start) X(worker_stop) X(worker_send) X(worker_receive) \
	X(worker_exec_start) X(worker_exec_kill) X(worker_exec_is_reaped) \
	X(getpid) X(recv)
/* clang-format on */

/* NOLINTNEXTLINE(bugprone-macro-parentheses) */
#define KEEPER_IO_MEMBER(function) __typeof__(function) *function;

/* A pointer for each function of the list, with the same name and type. */
struct keeper_io {
	KEEPER_IO(KEEPER_IO_MEMBER)
};

/* Makes `page` point to memory that is shared with background tasks, unless it
 * does already. Evaluates to false on failure. */
#define KEEPER_IO_SHARE(io, page)                                              \
	(((page) = (io)->background_task_share(page, sizeof(*(page)))) != NULL)

extern const struct keeper_io keeper_io_of_host;

#endif
