/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * process_place.h - distinguishes a process in this host's data directory from
 * one in a container that has another directory with the same path.
 */
#ifndef GAUSS_PROGRAMS_PROCESS_PLACE_H
#define GAUSS_PROGRAMS_PROCESS_PLACE_H

#include <stdbool.h>
#include <sys/types.h>

/*
 * The process's working directory has this path. Returns true if it is the same
 * directory as on this host, also when a container has it mounted: its process
 * may then write there.
 */
bool process_place_is_here(pid_t pid, const char *directory);

#endif
