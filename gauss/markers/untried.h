/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * untried.h - lists the changes made by gaussha set with which this node's
 * server has not started yet, and the settings' previous values.
 *
 * If a start fails, the agent undoes these changes just for a second attempt.
 * Afterwards it writes them to postgresql.conf again, as on the other nodes:
 * the primary would copy them back anyway, and the cause may be temporary. A
 * change is undone only while the file still has its value, so no manual edit
 * is lost.
 *
 * The list is in /var/lib/gaussha/RESOURCE.untried, and is always stored before
 * a value in postgresql.conf is overwritten.
 */
#ifndef GAUSS_MARKERS_UNTRIED_H
#define GAUSS_MARKERS_UNTRIED_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "gauss/fallback.h"
#include "gauss/log/server_log.h"
#include "gauss/settings/conf_file.h"

#define UNTRIED_MAX 128
#define UNTRIED_BYTES_MAX                                                      \
	(FALLBACK_BYTES_MAX + UNTRIED_MAX * (sizeof(struct untried_change) + 8))

/* The value of a change that removes the setting's line. No real value can be a
 * newline. */
#define UNTRIED_NO_LINE "\n"

struct untried_change {
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];
	char before[CONF_VALUE_MAX];
	bool had_line;
	bool is_reloadable; /* the setting is known to need no restart */
	/*
	 * The agent has put the previous value back into postgresql.conf in
	 * order to start the server, and must write `value` there again.
	 */
	bool is_undone;
	bool has_failed;
	/* This node has refused the change, but may still receive it with the
	 * primary's postgresql.conf. */
	bool is_awaited;
	/* Hash of the value that the latest "gaussha set" overwrote. */
	uint32_t replaced;
	/* Id of the last server process that started without this change. */
	uint64_t server;
};

/*
 * The changes of "gaussha set" with which the server has not started yet. The
 * structure is too large for the stack.
 */
struct untried {
	struct fallback notice;
	unsigned nfailures; /* failures of servers started with these changes */
	unsigned n;
	struct untried_change changes[UNTRIED_MAX];
};

/*
 * In the decide_untried_*() functions, conf is the text of postgresql.conf, and
 * server is the running server's untried_identify_server(), or 0.
 */

bool decide_untried_is_in_file(
    const struct untried_change *change, const char *conf);

/* Adds a change that is about to be written. After several changes of a setting
 * the value from before the first one is kept. A full list drops its oldest
 * change. */
void decide_untried_add(
    struct untried *list, const struct untried_change *change);

/*
 * Call this before the server is started; conf is the text of postgresql.conf.
 * Sets notice.is_on_trial if conf contains any change of the list.
 */
void decide_untried_begin(struct untried *list, const char *conf);

/*
 * Call this after the server has started successfully. Removes from the list
 * the changes that were in effect at that start. `server` is the result of
 * untried_identify_server().
 */
void decide_untried_settle(struct untried *list, uint64_t server);

/* Returns true if a start has failed for a known cause that is unrelated to the
 * changes in the list. */
bool decide_untried_is_cleared(
    const struct untried *list, const struct start_failure *failure);

/*
 * Call this after the server has failed with the previous values too, so the
 * changes are not the cause. Clears has_failed in all changes, and
 * list->notice.
 */
void decide_untried_acquit(struct untried *list);

/* Marks the changes to undo, except those that turn on a protection such as
 * ssl. Returns false if there is nothing to undo. */
bool decide_untried_undo(struct untried *list, const char *conf);

bool decide_untried_is_undone(const struct untried *list);

/*
 * Records that the undone changes are in postgresql.conf again. `server`
 * identifies the server that has started without them. It is 0 if that start
 * has failed too, in which case the changes are not the cause.
 */
void decide_untried_redone(
    struct untried *list, uint64_t server, int64_t now_s);

/*
 * Sets list->notice.lacking to the names of the changed settings that had to be
 * undone to start the running server.
 */
void decide_untried_notice(
    struct untried *list, const char *conf, uint64_t server);

/*
 * Returns a number that identifies the server process `pid`, or 0 if that
 * process does not exist. ret_age_ms may be NULL.
 */
uint64_t untried_identify_server(pid_t pid, int64_t *ret_age_ms);

bool untried_exists(const char *resource);

/*
 * Locks and reads RESOURCE.untried, the list of changes with which the server
 * has not started yet. Returns the lock's descriptor, which the caller closes,
 * or -1.
 */
int untried_open(const char *resource, struct untried *ret_list);

/*
 * Writes the list to RESOURCE.untried, and list->notice to RESOURCE.fallback
 * for the keeper, if they have changed.
 */
bool untried_store(
    const char *resource, const struct untried *list, struct why *why);

#endif
