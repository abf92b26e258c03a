/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * db_worker_check.h - checks the answers of the database worker. The keeper
 * runs as root and must not trust them, because the worker runs as the
 * database's owner. Pure.
 */
#ifndef KEEPER_SQL_DB_WORKER_CHECK_H
#define KEEPER_SQL_DB_WORKER_CHECK_H

#include <stdbool.h>
#include <stddef.h>

struct db_worker_answer;

/*
 * Returns false if the answer is invalid. Otherwise all texts are terminated,
 * all counts are within their arrays, and enumerators of another release read
 * as unknown. size is the number of bytes received.
 */
bool db_worker_check_answer(struct db_worker_answer *answer, size_t size);

#endif
