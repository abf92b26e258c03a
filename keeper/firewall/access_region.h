/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_region.h - gives the packet filter the addresses of the parameter
 * regions, whose nodes trust each other like those of one cluster. Pure.
 */
#ifndef KEEPER_FIREWALL_ACCESS_REGION_H
#define KEEPER_FIREWALL_ACCESS_REGION_H

#include "cpg/link/config.h"

struct access_regions;

/* Takes the addresses of the parameter. An invalid value changes nothing, so
 * that a typing error opens nothing. */
void access_region_take(const char *text, struct access_regions *regions);

/* Adds one node with the addresses of the region in which the cluster has no
 * node. regions: the parameter. */
void access_region_add(const char *regions, struct config *cluster);

#endif
