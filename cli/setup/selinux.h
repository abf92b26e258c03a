/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * selinux.h - examines the policy of SELinux.
 */
#ifndef CLI_SETUP_SELINUX_H
#define CLI_SETUP_SELINUX_H

#include <stdbool.h>

/* Returns true if SELinux is enforcing and its module "unconfined" was removed
 * or disabled.  No label helps then: cluster_t has its rights from that module
 * too.  root: "", or a directory that stands for "/". */
bool selinux_confines_daemons(const char *root);

#endif
