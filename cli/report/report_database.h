/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * report_database.h - adds a database's configuration and logs to a report.
 * They are read with the owner's rights.
 */
#ifndef CLI_REPORT_REPORT_DATABASE_H
#define CLI_REPORT_REPORT_DATABASE_H

struct cib_database;
struct report_part;

/* Works in a child process, because the database's disk may hang. So *part must
 * be in shared memory. */
void report_database_add(
    struct report_part *part, const struct cib_database *database);

#endif
