/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * left_out.h - the file that records that the cluster has removed this node. It
 * stays valid after a reboot, and while the node that reported the removal is
 * off, until the cluster takes this node back or the node joins another
 * cluster.
 *
 * Meanwhile the node stays out of the process group and drops Corosync's
 * packets, so that it neither promotes nor fences.
 */
#ifndef LINKS_LEFT_OUT_H
#define LINKS_LEFT_OUT_H

#include <stdbool.h>
#include <stdint.h>

struct why;

/* Reserves disk space for the file, so that it can be written even if the disk
 * is full. */
void left_out_prepare(const char *directory);

/* Returns true if any cluster has removed this node. */
bool left_out_exists(const char *directory);

/* Returns the id of the node that reported the removal, or 0 if this cluster
 * has not removed this node. cluster identifies the cluster. */
uint32_t left_out_load(const char *directory, uint64_t cluster);

/*
 * Records that the node with the id `by` has reported this node's removal; by
 * == 0 deletes the record. Returns false with the reason in why if the file
 * cannot be written.
 */
bool left_out_save(
    const char *directory, uint64_t cluster, uint32_t by, struct why *why);

#endif
