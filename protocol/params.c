/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/params.h"

#include <limits.h>
#include <string.h>

#include "gauss/sessions/session.h"
#include "gauss/settings/regions.h"
#include "gauss/settings/replconninfo.h"
#include "gauss/settings/replication_access.h"
#include "gauss/upgrade.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/request.h"
#include "protocol/zones_text.h"

#define PARAM_STRUCT struct opengauss_params

static const char *
not_absolute(const char *value)
{
	return value[0] == '/' ? NULL : _("must be an absolute path");
}

static const char *
not_a_device(const char *value)
{
	return strlen(value) < REQUEST_DEVICE_MAX ? not_absolute(value)
						  : _("is too long");
}

const struct param opengauss_params[OPENGAUSS_NPARAMS] = {
	{
	    PARAM_IS_TEXT(datadir, NULL),
	    .unique = true,
	    .validate = not_absolute,
	    .brief = "Data directory",
	    .advice = "The same path on every node.  Its owner is the user "
		      "that runs openGauss, and the initial database user.",
	},
	{
	    PARAM_IS_TEXT(gausshome, "/opt/openGauss"),
	    .validate = not_absolute,
	    .brief = "Installation of openGauss",
	    .advice = "The directory above bin and lib.",
	},
	{
	    PARAM_IS_TEXT(user, ""),
	    .reloadable = true,
	    .brief = "User that runs openGauss",
	    .advice =
		"Without it, the user that ran the database before, and at "
		"first the owner of the data directory.  Set it where several "
		"users have databases on one node, or after the data directory "
		"was given to another user.",
	},
	{
	    PARAM_IS_COUNT(port, "0", 0, 65535),
	    .brief = "Port of the database",
	    .advice = "0: as postgresql.conf says.",
	},
	{
	    PARAM_IS_CHOICE(mode, "full", "full lite"),
	    .reloadable = true,
	    .brief = "Who chooses the synchronous standbys",
	    .advice =
		"full: the keeper chooses the synchronous standbys and writes "
		"synchronous_standby_names.  lite: GaussHA changes no setting "
		"of openGauss, and your own synchronous_standby_names say "
		"which standbys must have a commit.  For two databases.  The "
		"standby takes over once.  After that nobody is promoted and "
		"no standby is rebuilt until you type gaussha rearm.",
	},
	{
	    PARAM_IS_COUNT(sync_standbys, "2", 0, PEERS_MAX),
	    .reloadable = true,
	    .brief = "How many standbys should be synchronous",
	    .advice =
		"The keeper chooses them among the standbys that stream and "
		"are close behind.  It writes synchronous_standby_names itself "
		"and replaces what you set there.  The more there are, the "
		"more standbys may fail one after the other while writes go "
		"on.  When the primary is lost, all of them but sync_acks - 1 "
		"must answer before one is promoted.",
	},
	{
	    PARAM_IS_COUNT(sync_acks, "1", 0, PEERS_MAX),
	    .reloadable = true,
	    .brief = "How many synchronous standbys must have a commit",
	    .advice =
		"A commit is acknowledged when it is on the disks of so many "
		"synchronous standbys, or of all if there are fewer.  Not more "
		"than sync_standbys.  With 2 another node can take over even "
		"if the primary and one standby are lost together, but commits "
		"wait for a slower standby.",
	},
	{
	    PARAM_IS_COUNT(sync_least, "1", 0, PEERS_MAX),
	    .reloadable = true,
	    .brief = "With fewer synchronous standbys than this, writes wait",
	    .advice =
		"As standbys fail, the primary goes on with those that are "
		"left, down to this number.  With fewer, commits wait until "
		"one is back.  Not more than sync_acks.  0: the primary goes "
		"on alone.  Commits are then on its disk only, so no other "
		"node is promoted while it is away.",
	},
	{
	    PARAM_IS_COUNT(max_lag_bytes, "0", 0, 2147483647),
	    .reloadable = true,
	    .brief = "How much WAL a failover may lose; 0: none",
	    .advice =
		"For sync_least=0.  If the node of a primary that commits alone "
		"is lost, a standby takes over that lacks at most so many bytes "
		"of the WAL that the primary last reported.  Those commits are "
		"lost, and so are the commits of the seconds after that report, "
		"whatever their size.  Needs lease=watchdog.",
	},
	{
	    PARAM_IS_TEXT(zones, ""),
	    .reloadable = true,
	    .brief = "Zones, the preferred one first",
	    .advice =
		"Names with commas; with several cities, each with @ and its "
		"city: az1@north,az2@north,az3@south.  The node attribute zone "
		"says in which zone a node is.  A standby in the zone of the "
		"primary takes over first, then one in the same city.  One in "
		"another city takes over only if you name it in gaussha "
		"switchover or gaussha promote.",
	},
	{
	    PARAM_IS_TEXT(sync_zones, ""),
	    .reloadable = true,
	    .brief = "How many synchronous standbys each zone should have",
	    .advice =
		"Zones with commas, each with = and a number: az1=2,az2=1.  If "
		"fewer of them must have a commit, add / and that number: "
		"az1=2/1.  A commit waits for each of these zones that has a "
		"streaming standby.  It does not wait for a zone that is lost, "
		"as long as all zones together reach sync_least.  Replaces "
		"sync_standbys and sync_acks.",
	},
	{
	    PARAM_IS_TEXT(cascades, ""),
	    .reloadable = true,
	    .brief = "Nodes whose database follows a standby",
	    .advice = "Names of nodes with commas.  Their databases follow a "
		      "standby instead of the primary, and change to another "
		      "one if theirs is promoted or fails.  They are never "
		      "synchronous and never promoted.",
	},
	{
	    PARAM_IS_TEXT(never_sync, ""),
	    .reloadable = true,
	    .brief = "Nodes whose database is never synchronous",
	    .advice = "Names of nodes with commas.  Commits never wait for "
		      "their databases.  Such a standby is promoted only if it "
		      "has every acknowledged commit.",
	},
	{
	    PARAM_IS_TEXT(never_promoted, ""),
	    .reloadable = true,
	    .brief = "Nodes whose database is never promoted",
	    .advice = "Names of nodes with commas.  For a standby that serves "
		      "reports or backups.  gaussha promote --force promotes "
		      "it all the same.",
	},
	{
	    PARAM_IS_TEXT(promoted_last, ""),
	    .reloadable = true,
	    .brief = "Nodes whose database is promoted only if no other can be",
	    .advice = "Names of nodes with commas.  For a weaker machine.  A "
		      "standby with recovery_min_apply_delay is treated so "
		      "without being named, and commits wait for it only if "
		      "too few others are there.",
	},
	{
	    PARAM_IS_COUNT(degraded_tries, "5", 1, 1000),
	    .reloadable = true,
	    .brief = "Monitors without an answer before it has failed",
	    .advice = "A database that runs but does not answer is degraded.  "
		      "After so many monitors in a row it has failed.  A "
		      "hang that the keeper proves is ended sooner.  Too many "
		      "clients are never a failure.",
	},
	{
	    PARAM_IS_CHOICE(rebuild, "auto", "auto keep never"),
	    .reloadable = true,
	    .brief = "Rebuild a standby that cannot follow",
	    .advice =
		"auto: a standby whose data has diverged or is damaged, or whose log the "
		"primary no longer has, is rebuilt from the primary with "
		"gs_ctl build.  After three failed tries it rests, and tries "
		"again.  If the standby may have commits that no other node "
		"has, the log says from where to where; if they may have been "
		"acknowledged, its data directory is first renamed and kept.  "
		"keep: such a standby is not rebuilt and stays degraded until "
		"you run gaussha rebuild.  never: you rebuild every standby "
		"yourself.",
	},
	{
	    PARAM_IS_CHOICE(lease, "watchdog", "watchdog soft"),
	    .reloadable = true,
	    .brief = "What resets a primary whose keeper hangs",
	    .advice = "watchdog: the watchdog resets the node before its lease "
		      "ends.  A node without a working watchdog is not "
		      "promoted.  soft: nothing resets it.  The standbys still "
		      "refuse its writes, but clients may read old data there, "
		      "the address may be on two nodes, and with sync_least=0 "
		      "it may acknowledge commits alone.",
	},
	{
	    PARAM_IS_TEXT(watchdog_device, "/dev/watchdog"),
	    .validate = not_a_device,
	    .reloadable = true,
	    .brief = "The watchdog of the node",
	    .advice =
		"For lease=watchdog.  All databases of a node must name the "
		"same device, and no other program may use it: neither sbd, "
		"nor systemd (RuntimeWatchdogSec), nor corosync "
		"(watchdog_device).  With the default, each keeper chooses a "
		"device that resets its node in time, if necessary softdog.  "
		"With another path, only that device is used.",
	},
	{
	    PARAM_IS_CHOICE(on_primary_failure, "failover", "failover restart"),
	    .reloadable = true,
	    .brief = "What happens when the process of the primary died",
	    .advice = "failover: another node takes over at once, and the old "
		      "primary comes back as a standby.  restart: the primary "
		      "is restarted on its node first, within restart_limit "
		      "and restart_window.  Clients are served when the "
		      "standbys have all of its log.",
	},
	{
	    PARAM_IS_COUNT(restart_limit, "10", 0, 1000),
	    .reloadable = true,
	    .brief = "How often a primary is restarted on its node",
	    .advice =
		"Within restart_window seconds of the first time.  Then "
		"another node takes over.  For on_primary_failure=restart.",
	},
	{
	    PARAM_IS_COUNT(restart_window, "180", 1, 86400),
	    .reloadable = true,
	    .brief = "For how long a primary is restarted on its node, in s",
	    .advice = "If the primary is not back in this time, or cannot be "
		      "started, another node takes over.  For "
		      "on_primary_failure=restart.",
	},
	{
	    PARAM_IS_COUNT(double_primary_timeout, "10", 0, 3600),
	    .reloadable = true,
	    .brief = "When the older of two primaries is killed, in s",
	    .advice =
		"If two primaries meet, the older one acknowledges nothing and "
		"is demoted at once.  If it still runs after this time, its "
		"keeper kills it.  0: that is left to Pacemaker.",
	},
	{
	    PARAM_IS_FLAG(uce_detection, "true"),
	    .reloadable = true,
	    .brief = "Hand over after a memory error of the host",
	    .advice =
		"If the kernel reports an uncorrected memory error (UCE), or "
		"openGauss's crash report in ffic_log does, the node is "
		"degraded, and a primary hands over to a healthy node.  That "
		"ends with the next start of the server, not counting the one "
		"right after a crash.  Nothing is read from the server's log, "
		"which has texts of clients in it.  false: memory errors are "
		"ignored.",
	},
	{
	    PARAM_IS_COUNT(gateway_timeout, "10", 0, 3600),
	    .reloadable = true,
	    .brief = "When a primary without its gateway hands over, in s",
	    .advice =
		"For clusters where gaussha-quorumd pings gateways.  A primary "
		"that reaches fewer gateways than a standby does, for this "
		"time, hands over to that standby.  A gateway that answers "
		"nobody changes nothing.  0: the primary stays.",
	},
	{
	    PARAM_IS_COUNT(disk_warning, "80", 0, 99),
	    .reloadable = true,
	    .brief = "When a full disk is reported, in percent",
	    .advice = "If the disk of the data or of the log is as full as "
		      "this, crm_mon and gaussha status say so.  0: never.",
	},
	{
	    PARAM_IS_COUNT(wal_limit, "50", 0, 90),
	    .reloadable = true,
	    .brief = "How much WAL is kept for an absent standby, in percent",
	    .advice =
		"A primary keeps WAL for a standby that does not stream, and "
		"for an unused replication slot.  It may use this part of the "
		"room for WAL, which is the free space and the WAL's own.  "
		"Beyond that the standby must be rebuilt, and a physical slot "
		"is dropped; a logical slot never is.  GaussHA sets "
		"max_size_for_xlog_prune for this, unless mode=lite or you "
		"have set a value that fits on the disk.  0: GaussHA sets and "
		"drops nothing for the sake of space.",
	},
	{
	    PARAM_IS_COUNT(read_only_at, "0", 0, 99),
	    .reloadable = true,
	    .brief =
		"When a full disk makes the database read-only, in percent",
	    .advice =
		"If the disk of the primary is as full as this, GaussHA sets "
		"default_transaction_read_only=on: the database goes on "
		"serving reads instead of stopping when the log has no room.  "
		"It sets it to off when the disk is 5 percent below.  While "
		"this parameter is not 0, that setting is GaussHA's.  To make "
		"room, a session may set it to off for itself.  0: never.",
	},
	{
	    PARAM_IS_TEXT(metadatabase, ""),
	    .reloadable = true,
	    .brief = "Where the history is stored as well",
	    .advice = "A connection string of libpq to a PostgreSQL or "
		      "openGauss with the tables gaussha_history and "
		      "gaussha_fencings: host=meta dbname=ha user=gaussha "
		      "passfile=/home/omm/meta.pass.  It may have no password, "
		      "since everybody can read it here.  Name a passfile, a "
		      "service or a certificate of the data directory's owner. "
		      " While the metadatabase is away, every node keeps the "
		      "newest 32 events for it.  Nothing else waits.",
	},
	{
	    PARAM_IS_FLAG(release, "false"),
	    .reloadable = true,
	    .brief = "Leave the database running when it is stopped",
	    .advice = "true: demote and stop leave the database running, with "
		      "the settings of synchronous standbys that it had before "
		      "the cluster managed it.  \"gaussha adopt --undo\" sets "
		      "this before it deletes the resource.",
	},
	{
	    PARAM_IS_TEXT(envfile, ""),
	    .validate = not_absolute,
	    .reloadable = true,
	    .brief = "File with the environment of the database",
	    .advice = "For an openGauss that was installed with a separated "
		      "environment: the file that its owner sources.  The "
		      "server gets PGHOST, GAUSSLOG and its other variables "
		      "from there.  Without it they come from the owner's "
		      "~/.bashrc if that sets GAUSSHOME to gausshome, "
		      "otherwise from the server that ran last.",
	},
	{
	    PARAM_IS_CHOICE(local_access, "owner", "all vip owner"),
	    .reloadable = true,
	    .brief = "Which local users of the nodes reach the database",
	    .advice =
		"The rules in pg_hba.conf by which the nodes reach each other "
		"prove an address, not a user: without a packet filter, every "
		"local user of a node can log in as the owner.  all: no packet "
		"filter.  vip: on the nodes, users other than root and the "
		"owner reach the database by the virtual address and the "
		"socket only.  owner: nor by the virtual address, so no "
		"application can run on the nodes.  Needs nft.",
	},
	{
	    PARAM_IS_TEXT(replication_access, "nodes"),
	    .reloadable = true,
	    .brief = "Which machines reach the replication port",
	    .advice =
		"openGauss does not always ask for a password there.  nodes: a "
		"packet filter admits only the nodes, and up to 8 addresses "
		"that follow, such as those of logical subscribers: \"nodes "
		"10.0.0.7\".  all: no filter.  Needs nft.",
	},
	{
	    PARAM_IS_TEXT(regions, ""),
	    .reloadable = true,
	    .brief = "This cluster and a second one in another region",
	    .advice =
		"The same value in both clusters: each region's name with "
		"the replication addresses of its nodes, as in "
		"\"north=10.0.1.11,10.0.1.12 south=10.0.2.11,10.0.2.12\".  "
		"The nodes then trust each other.  See \"gaussha region\".",
	},
	{
	    PARAM_IS_COUNT(restored, "0", 0, UINT_MAX),
	    .reloadable = true,
	    .brief = "Time of the last restore, in s since 1970",
	    .advice = "\"gaussha restore\" sets this; do not change it.  Data "
		      "from before that restore is not started, but rebuilt.",
	},
	{
	    PARAM_IS_TEXT(upgrade, ""),
	    .reloadable = true,
	    .brief = "State of an upgrade of openGauss",
	    .advice =
		"\"gaussha upgrade\" sets and removes this; do not change "
		"it.  It has the numbers of the old and the new release, and "
		"the phase, which decides with which programs a server starts.",
	},
};

bool
params_are_lite(const struct opengauss_params *params)
{
	return strcmp(params->mode, "lite") == 0;
}

const char *
params_watchdog(const struct opengauss_params *params)
{
	return strcmp(params->lease, "soft") == 0 ? ""
						  : params->watchdog_device;
}

static bool
regions_fit(const struct opengauss_params *params, struct why *why)
{
	struct regions regions;

	if (params->regions[0] == '\0')
		return true;
	if (!params_are_lite(params))
		return regions_parse(params->regions, &regions, why);
	return why_fail(why, "regions needs mode=full");
}

static bool
numbers_fit(const struct opengauss_params *params, struct why *why)
{
	if (params->sync_acks > params->sync_standbys)
		return why_fail(why,
		    "sync_acks=%u is more than sync_standbys=%u: so many "
		    "could never acknowledge a commit",
		    params->sync_acks, params->sync_standbys);
	if (params->sync_least > params->sync_acks)
		return why_fail(why,
		    "sync_least=%u is more than sync_acks=%u: writes would "
		    "not stop while that many acknowledge",
		    params->sync_least, params->sync_acks);
	return true;
}

static bool
access_fits(const struct opengauss_params *params, struct why *why)
{
	if (!replication_access_is_valid(params->replication_access))
		return why_fail(why,
		    "replication_access=%.100s is neither all, nor nodes followed by at most %d IP addresses",
		    params->replication_access, REPLICATION_ACCESS_ADDRESSES);
	return true;
}

static bool
zone_lists_fit(const struct opengauss_params *params, struct why *why)
{
	return zones_fit(params->zones, params->sync_zones, why);
}

static bool
upgrade_fits(const struct opengauss_params *params, struct why *why)
{
	if (upgrade_state_parse(params->upgrade).phase != UPGRADE_INVALID)
		return true;
	return why_fail(why, "upgrade=%.100s is not a state of gaussha upgrade",
	    params->upgrade);
}

bool
params_metadatabase_fits(const struct opengauss_params *params, struct why *why)
{
	if (params->metadatabase[0] == '\0' ||
	    session_conninfo_is_fit(params->metadatabase, why))
		return true;
	return why_fail_in(why, "metadatabase");
}

/*
 * These checks are too complex for a row of the table opengauss_params. Each
 * lists the parameters that it reads.
 */
static const struct {
	const char *names;
	bool (*fits)(const struct opengauss_params *params, struct why *why);
	/*
	 * The parameter is checked only where it is used, so params_fit() skips
	 * this row.
	 */
	bool is_checked_at_use;
} groups[] = {
	{ "sync_standbys sync_acks sync_least", numbers_fit, false },
	{ "replication_access", access_fits, false },
	{ "mode regions", regions_fit, false },
	{ "zones sync_zones", zone_lists_fit, false },
	{ "metadatabase", params_metadatabase_fits, true },
	{ "upgrade", upgrade_fits, true },
};

#define NGROUPS (sizeof(groups) / sizeof(groups[0]))

bool
params_fit(const struct opengauss_params *params, struct why *why)
{
	for (size_t i = 0; i < NGROUPS; i++)
		if (!groups[i].is_checked_at_use &&
		    !groups[i].fits(params, why))
			return false;
	return true;
}

_Static_assert(OPENGAUSS_NPARAMS <= 64, "a set of parameters has 64 bits");

uint64_t
params_set_of(const char *names)
{
	uint64_t set = 0;

	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		if (text_has_word(names, opengauss_params[i].name))
			set |= UINT64_C(1) << i;
	return set;
}

uint64_t
params_find_invalid(
    const char *const texts[OPENGAUSS_NPARAMS], struct why *ret_why)
{
	struct opengauss_params params = { 0 };
	uint64_t invalid = 0;
	struct why error;

	why_set(ret_why, "%s", "");
	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		if (!param_read_one(
			&opengauss_params[i], texts[i], &params, ret_why))
			invalid |= UINT64_C(1) << i;
	for (size_t i = 0; i < NGROUPS; i++) {
		uint64_t members = params_set_of(groups[i].names);

		if ((invalid & members) != 0) {
			invalid |= members;
		} else if (!groups[i].fits(&params, &error)) {
			invalid |= members;
			*ret_why = error;
		}
	}
	return invalid;
}
