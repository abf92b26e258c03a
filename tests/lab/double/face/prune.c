/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "postgres.h"

#include "prune.h"

#include <unistd.h>

#include "access/xact.h"
#include "access/xlog.h"
#include "executor/executor.h"
#include "miscadmin.h"

static ExecutorStart_hook_type next_executor_start;

/* PostgreSQL waits for standbys only in a transaction that has an ID. */
static void
executor_start(QueryDesc *query, int flags)
{
	if (MyBackendType == B_BACKEND && !RecoveryInProgress() &&
	    access(".double/reads_prune", F_OK) == 0) {
		(void)GetTopTransactionId();
		(void)XLogRestorePoint("prune");
	}
	(next_executor_start ? next_executor_start : standard_ExecutorStart)(
	    query, flags);
}

void
prune_init(void)
{
	next_executor_start = ExecutorStart_hook;
	ExecutorStart_hook = executor_start;
}
