/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tcp_worker.h - gausshad-tcp, the process that lists the connections to this
 * node's virtual IPs, and stores the lists of all nodes (tcp_list.h).
 *
 * These workers have their own process group in Corosync. So no list passes
 * through a keeper's event loop or queue.
 */
#ifndef KEEPER_FEATURES_TCP_TCP_WORKER_H
#define KEEPER_FEATURES_TCP_TCP_WORKER_H

/* After each scan, sends a struct why to fd: a warning, or "". Returns when
 * Corosync or the keeper has ended. */
void tcp_worker_serve(int fd);

#endif
