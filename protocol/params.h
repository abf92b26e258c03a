/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * params.h - the parameters of the database resource. The agent sends them to
 * the keeper, and the commands check them.
 */
#ifndef PROTOCOL_PARAMS_H
#define PROTOCOL_PARAMS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "ocf/param.h"

struct why;

struct opengauss_params {
	const char *datadir;
	const char *gausshome;
	/*
	 * The user that runs the server; "": the user that ran it last, or the
	 * data directory's owner.
	 */
	const char *user;
	unsigned port;    /* 0: the port in postgresql.conf */
	const char *mode; /* "full" or "lite" */
	unsigned sync_standbys;
	unsigned sync_acks;
	unsigned sync_least;
	unsigned max_lag_bytes; /* 0: no loss is allowed */
	const char *zones;      /* "az1@north,az2@north,az3@south" */
	const char *sync_zones; /* "az1=2/1,az2=1" */
	const char *cascades;   /* "n7,n9" */
	/* Each is a list of node names. */
	const char *never_sync, *never_promoted, *promoted_last;
	unsigned degraded_tries;
	const char *rebuild; /* "auto", "keep" or "never" */
	const char *lease;   /* "watchdog" or "soft" */
	const char *watchdog_device;
	const char *on_primary_failure; /* "failover" or "restart" */
	unsigned restart_limit;
	unsigned restart_window;         /* in seconds */
	unsigned double_primary_timeout; /* in seconds */
	bool uce_detection;
	unsigned gateway_timeout; /* in seconds */
	unsigned disk_warning, read_only_at,
	    wal_limit;            /* in percent; 0: never */
	const char *metadatabase; /* libpq connection string, or "" */
	/*
	 * The demote and stop actions leave the server running; see
	 * agents/opengauss/release.h.
	 */
	bool release;
	const char *envfile;      /* "": the owner's ~/.bashrc */
	const char *local_access; /* "all", "vip" or "owner" */
	const char *replication_access;
	const char *regions; /* gauss/settings/regions.h; "": none */
	/*
	 * The time of the last gaussha restore (gauss/markers/restore_files.h);
	 * 0: never.
	 */
	unsigned restored;
	const char *upgrade; /* gauss/upgrade.h; "": none */
};

#define OPENGAUSS_NPARAMS 36

extern const struct param opengauss_params[OPENGAUSS_NPARAMS];

/* Returns true for mode=lite, in which GaussHA changes no setting of
 * openGauss. */
bool params_are_lite(const struct opengauss_params *params);

/* Returns the parameter watchdog_device, or "" if lease=soft. */
const char *params_watchdog(const struct opengauss_params *params);

/*
 * Checks that the parameters are consistent with each other; opengauss_params
 * only checks each value by itself. Returns false and sets *why if they are
 * not.
 */
bool params_fit(const struct opengauss_params *params, struct why *why);

/*
 * Returns false and sets *why if the resource parameter "metadatabase" is
 * invalid. params_fit() skips that parameter, so that an invalid value does not
 * make the agent's actions fail.
 */
bool params_metadatabase_fits(
    const struct opengauss_params *params, struct why *why);

/* A set of parameters has one bit for each row of opengauss_params. Returns the
 * set of these names, which are separated by spaces. */
uint64_t params_set_of(const char *names);

/*
 * Returns the set of the invalid parameters, and sets *ret_why to one of the
 * errors, or to "". Parameters that must agree with each other are only valid
 * together. texts has a value for each row, NULL or "" for its default.
 */
uint64_t params_find_invalid(
    const char *const texts[OPENGAUSS_NPARAMS], struct why *ret_why);

#endif
