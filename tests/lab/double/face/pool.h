/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pool.h - what openGauss's thread pool means to a session: on the ordinary
 * port it waits for a free worker, for its login and for each transaction.
 */
#ifndef DOUBLE_POOL_H
#define DOUBLE_POOL_H

/* From _PG_init. */
void pool_init(void);

/* When the session is let in: it needs a worker too. */
void pool_take(void);

/* The same for one that calls itself cm_agent: there are ten of them at most.
 */
void pool_count_agent(void);

#endif
