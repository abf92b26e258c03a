/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "postgres.h"

#include "pool.h"

#include "access/xact.h"
#include "executor/executor.h"
#include "libpq/libpq-be.h"
#include "miscadmin.h"
#include "parser/analyze.h"
#include "replication/walsender.h"
#include "storage/condition_variable.h"
#include "storage/ipc.h"
#include "utils/wait_event.h"

#include "admit.h"
#include "board.h"
#include "settings.h"

#define AGENTS_MAX 10

static post_parse_analyze_hook_type next_analyze;
static ExecutorStart_hook_type next_executor_start;

static bool has_worker;
static bool will_give_back;

static bool
is_pooled(void)
{
	return settings_thread_pool && MyProcPort != NULL && !am_walsender &&
	       !admit_by_ha_port(MyProcPort);
}

static bool
try_take(void)
{
	SpinLockAcquire(&board->mutex);
	has_worker = board->busy < settings_pool_workers();
	board->busy += has_worker;
	SpinLockRelease(&board->mutex);
	return has_worker;
}

static void
give_back(void)
{
	if (!has_worker)
		return;
	has_worker = false;
	SpinLockAcquire(&board->mutex);
	board->busy--;
	SpinLockRelease(&board->mutex);
	ConditionVariableSignal(&board->worker_free);
}

static void
leave(int code, Datum arg)
{
	(void)code;
	(void)arg;
	give_back();
}

void
pool_take(void)
{
	if (has_worker || !is_pooled())
		return;
	if (!will_give_back)
		before_shmem_exit(leave, 0);
	will_give_back = true;
	ConditionVariablePrepareToSleep(&board->worker_free);
	while (!try_take())
		ConditionVariableSleep(&board->worker_free, PG_WAIT_EXTENSION);
	ConditionVariableCancelSleep();
}

static void
forget_agent(int code, Datum arg)
{
	(void)code;
	(void)arg;
	SpinLockAcquire(&board->mutex);
	board->agents--;
	SpinLockRelease(&board->mutex);
}

void
pool_count_agent(void)
{
	bool is_free;

	SpinLockAcquire(&board->mutex);
	is_free = board->agents < AGENTS_MAX;
	board->agents += is_free;
	SpinLockRelease(&board->mutex);
	if (!is_free && is_pooled())
		ereport(FATAL, (errcode(ERRCODE_TOO_MANY_CONNECTIONS),
				   errmsg("Too many CMA connections already, "
					  "current/reserved: %d/%d",
				       AGENTS_MAX, AGENTS_MAX)));
	if (!is_free)
		ereport(FATAL,
		    (errcode(ERRCODE_TOO_MANY_CONNECTIONS),
			errmsg("No free proc is available to create a new "
			       "connection for cm_agent. Please check whether "
			       "the IP address and port are available, and the "
			       "CN/DN process can be connected. All CMA proc "
			       "[%d], uses[%d];",
			    AGENTS_MAX, AGENTS_MAX)));
	before_shmem_exit(forget_agent, 0);
}

/* Every statement comes by here, or by the next one if it was prepared. */
static void
analyze(ParseState *state, Query *query, JumbleState *jumble)
{
	pool_take();
	if (next_analyze)
		next_analyze(state, query, jumble);
}

static void
executor_start(QueryDesc *query, int flags)
{
	pool_take();
	(next_executor_start ? next_executor_start : standard_ExecutorStart)(
	    query, flags);
}

/* A commit that waits for a standby keeps its worker; it comes here after. */
static void
on_transaction(XactEvent event, void *arg)
{
	(void)arg;
	if (event == XACT_EVENT_COMMIT || event == XACT_EVENT_ABORT ||
	    event == XACT_EVENT_PREPARE)
		give_back();
}

void
pool_init(void)
{
	next_analyze = post_parse_analyze_hook;
	post_parse_analyze_hook = analyze;
	next_executor_start = ExecutorStart_hook;
	ExecutorStart_hook = executor_start;
	RegisterXactCallback(on_transaction, NULL);
}
