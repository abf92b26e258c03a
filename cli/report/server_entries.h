/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_entries.h - copies the log of openGauss without SQL statements and
 * values of rows.  Pure.
 *
 * A session's message can contain a value in any form, as with RAISE.  So only
 * text that is known to have none is copied.  Every entry keeps its prefix and
 * its level.  The server's own threads keep the message's first line, without
 * quoted values.  Details, contexts, statements and all lines that are not
 * understood are dropped.
 */
#ifndef CLI_REPORT_SERVER_ENTRIES_H
#define CLI_REPORT_SERVER_ENTRIES_H

#include <stddef.h>

/*
 * Returns a NUL-terminated copy, which the caller frees.
 *  prefix is the value of log_line_prefix.  Overwrites the n bytes of
 * `text` and the one after them.
 */
char *server_entries_copy(
    char *text, size_t n, const char *prefix, size_t *ret_n);

#endif
