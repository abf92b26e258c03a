/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * db_worker_exec.h - starts the program of the database worker (worker_exec.h).
 */
#ifndef KEEPER_SERVICES_SQL_DB_WORKER_EXEC_H
#define KEEPER_SERVICES_SQL_DB_WORKER_EXEC_H

/* Starts the program in a new child process; an argument of
 * worker_exec_start(). Tests replace this function by one that starts no
 * program. */
void db_worker_exec(int socket_fd) __attribute__((noreturn));

#endif
