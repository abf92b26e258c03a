/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * untried.h - the changes of gaussha set with which this node's server has
 * never started, and the values from before them.
 *
 * If a start fails, the agent undoes them for the duration of a second one.
 * Afterwards postgresql.conf has the changes again, as on the other nodes: the
 * primary would copy them back anyway, and the cause may be temporary. A change
 * counts only while the file has its value, so no edit by hand is undone.
 *
 * The list is in /var/lib/gaussha/RESOURCE.untried, and is always stored before
 * postgresql.conf loses a value.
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

/* The value of a change that removes the line. No line can hold it. */
#define UNTRIED_NO_LINE "\n"

struct untried_change {
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];
	char before[CONF_VALUE_MAX];
	bool had_line;
	bool is_reloadable; /* known to need no restart */
	bool is_undone;     /* postgresql.conf must get the value back */
	bool has_failed;
	/* This node has refused it, but the primary may copy it here. */
	bool is_awaited;
	uint32_t replaced; /* a hash of what the latest set has overwritten */
	uint64_t server;   /* the last one known to have started without it */
};

/* Too large for the stack. */
struct untried {
	struct fallback notice;
	unsigned nfailures; /* of servers on trial */
	unsigned n;
	struct untried_change changes[UNTRIED_MAX];
};

/*
 * In the decisions, conf is the text of postgresql.conf, and server is the id
 * of the running server, or 0.
 */

bool decide_untried_is_in_file(
    const struct untried_change *change, const char *conf);

/* Adds a change that is about to be written. After several changes of a setting
 * the value from before the first one is kept. A full list loses its oldest. */
void decide_untried_add(
    struct untried *list, const struct untried_change *change);

/* A server is about to start with this file. */
void decide_untried_begin(struct untried *list, const char *conf);

/* Drops the changes with which this working server has started. */
void decide_untried_settle(struct untried *list, uint64_t server);

/* Returns true if a start has failed for a known cause that is no change of the
 * list. */
bool decide_untried_is_cleared(
    const struct untried *list, const struct start_failure *failure);

/* The server with the former values has failed too: withdraws the notice. */
void decide_untried_acquit(struct untried *list);

/* Marks the changes to undo, but none that turns on a protection. Returns false
 * if there are none. */
bool decide_untried_undo(struct untried *list, const char *conf);

bool decide_untried_is_undone(const struct untried *list);

/* The file has the changes again. server has started without them; 0 if that
 * start has failed too, so that they are not the cause. */
void decide_untried_redone(
    struct untried *list, uint64_t server, int64_t now_s);

/* Updates notice.lacking. */
void decide_untried_notice(
    struct untried *list, const char *conf, uint64_t server);

void untried_put(struct wire_out *out, const struct untried *list);

/* Invalid input reads as an empty list. */
void untried_get(struct wire_in *in, struct untried *ret_list);

/* Returns an id of this process, or 0 if it does not exist. ret_age_ms may be
 * NULL. */
uint64_t untried_identify_server(pid_t pid, int64_t *ret_age_ms);

bool untried_exists(const char *resource);

/* Locks and reads the list. Returns the lock's descriptor, which the caller
 * closes, or -1. */
int untried_open(const char *resource, struct untried *ret_list);

/* Writes the list and the keeper's notice, if they have changed. */
bool untried_store(
    const char *resource, const struct untried *list, struct why *why);

#endif
