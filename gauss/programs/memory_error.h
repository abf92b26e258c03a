/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * memory_error.h - detects a failure of the host's memory.
 *
 * Uses only the kernel's log and the server's crash report. The server's own
 * log is not used, because clients can write texts into it.
 */
#ifndef GAUSS_PROGRAMS_MEMORY_ERROR_H
#define GAUSS_PROGRAMS_MEMORY_ERROR_H

#include <stdbool.h>
#include <stddef.h>

/*
 * Copies the kernel's message about the last uncorrected error (UCE) that
 * occurred later than since_s seconds after boot. Returns false if there was
 * none, or if the kernel's log does not reach back that far.
 */
bool memory_error_find(unsigned since_s, char *ret_message, size_t size);

/* Parses one record of /dev/kmsg; leaves ret_message unchanged if it returns
 * false. */
bool memory_error_in_record(
    const char *record, unsigned since_s, char *ret_message, size_t size);

/*
 * Parses the beginning of a crash report, ffic_gaussdb-<time>.log, which
 * openGauss since 3.0 writes when a signal kills it. Returns false if the
 * signal was not a SIGBUS for failed memory.
 */
bool memory_error_ended(const char *report, char *ret_message, size_t size);

#endif
