/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/votes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <corosync/votequorum.h>

#include "cpg/corosync_map.h"
#include "cpg/corosync_service.h"
#include "lib/why.h"

struct votes {
	uint32_t nodeid;
	votequorum_handle_t votequorum;
	cmap_handle_t cmap;
	bool is_listed; /* tally.voters is up to date */
	struct tally tally;
};

static bool
refused(struct why *why, const char *what, cs_error_t error)
{
	return why_fail(why, "corosync's %s: %s", what, cs_strerror(error));
}

static void
list_changed(cmap_handle_t handle, cmap_track_handle_t track, int32_t event,
    const char *key, struct cmap_notify_value now,
    struct cmap_notify_value before, void *context)
{
	struct votes *votes = context;

	(void)handle;
	(void)track;
	(void)event;
	(void)key;
	(void)now;
	(void)before;
	votes->is_listed = false;
}

static bool
open_map(struct votes *votes, struct why *why)
{
	const int32_t changes = CMAP_TRACK_ADD | CMAP_TRACK_DELETE |
				CMAP_TRACK_MODIFY | CMAP_TRACK_PREFIX;
	cmap_track_handle_t track;
	cs_error_t error;

	if (!corosync_map_open(CMAP_MAP_DEFAULT, &votes->cmap, why))
		return false;
	error = cmap_track_add(
	    votes->cmap, "nodelist.", changes, list_changed, votes, &track);
	if (error == CS_OK)
		error = cmap_track_add(votes->cmap, "runtime.config.totem.",
		    changes, list_changed, votes, &track);
	if (error == CS_OK)
		return true;
	(void)cmap_finalize(votes->cmap);
	return refused(why, "configuration map", error);
}

static cs_error_t
connect_votequorum(votequorum_handle_t *ret_handle, void *context)
{
	static votequorum_callbacks_t no_callbacks;

	(void)context;
	return votequorum_initialize(ret_handle, &no_callbacks);
}

struct votes *
votes_open(uint32_t nodeid, struct why *why)
{
	static const struct corosync_service votequorum = { "votequorum",
		connect_votequorum, votequorum_fd_get, votequorum_finalize };
	struct votes *votes = calloc(1, sizeof(*votes));

	if (votes == NULL) {
		why_set(
		    why, "there is not enough memory to read corosync's votes");
		return NULL;
	}
	votes->nodeid = nodeid;
	if (corosync_service_open(&votequorum, NULL, &votes->votequorum, why) <
	    0) {
		free(votes);
		return NULL;
	}
	if (!open_map(votes, why)) {
		(void)votequorum_finalize(votes->votequorum);
		free(votes);
		return NULL;
	}
	return votes;
}

/*
 * Reads from corosync's configuration whether the quorum device is GaussHA's
 * own, and calculates the lease's durations. Values that are not configured get
 * corosync's own defaults.
 */
static void
read_device(struct votes *votes, bool has_vote, struct tally *tally)
{
	struct tolerance_cluster cluster = { .has_device_vote = has_vote };
	char model[16];

	corosync_map_timers(
	    votes->cmap, &cluster.token_ms, &cluster.consensus_ms);
	if (corosync_map_text(
		votes->cmap, model, sizeof(model), "quorum.device.model"))
		cluster.sync_timeout_ms = corosync_map_number(
		    votes->cmap, 30000, "quorum.device.sync_timeout");
	tally->is_gateway = strcmp(model, "gateway") == 0;
	cluster.is_gateway_pair = tally->is_gateway && tally->nvoters == 2;
	tally->has_device = has_vote;
	tally->times = tolerance_lease(&cluster);
}

/* Reads the configured nodes and their votes. */
static bool
read_voters(struct votes *votes, struct tally *tally, struct why *why)
{
	uint32_t own;

	tally->nvoters = 0;
	if (!corosync_map_own_index(votes->cmap, &own, why))
		return false;
	for (unsigned i = 0; i < RING_MEMBERS_MAX; i++) {
		uint32_t node = corosync_map_node_id(votes->cmap, i);

		if (node != 0)
			tally->voters[tally->nvoters++] = (struct tally_voter){
				.node = node,
				.votes = corosync_map_number(votes->cmap, 1,
				    "nodelist.node.%u.quorum_votes", i),
			};
	}
	return true;
}

bool
votes_read(struct votes *votes, bool with_list, struct tally *ret_tally,
    struct why *why)
{
	const unsigned casts = VOTEQUORUM_INFO_QDEVICE_REGISTERED |
			       VOTEQUORUM_INFO_QDEVICE_ALIVE |
			       VOTEQUORUM_INFO_QDEVICE_CAST_VOTE;
	struct votequorum_info info;
	struct tally_facts facts = { 0 };
	cs_error_t error;

	error = votequorum_getinfo(votes->votequorum, votes->nodeid, &info);
	if (error != CS_OK)
		return refused(why, "votequorum", error);
	error = cmap_dispatch(votes->cmap, CS_DISPATCH_ALL);
	if (error != CS_OK && error != CS_ERR_TRY_AGAIN)
		return refused(why, "configuration map", error);
	with_list |= !votes->is_listed;
	if (with_list && !read_voters(votes, &votes->tally, why))
		return false;
	facts.has_device = info.qdevice_votes > 0;
	if (with_list || facts.has_device != votes->tally.has_device)
		read_device(votes, facts.has_device, &votes->tally);
	votes->is_listed = true;
	facts.quorum = info.quorum;
	facts.expected = info.highest_expected;
	facts.present = info.total_votes;
	facts.device_votes = info.qdevice_votes;
	facts.is_cast = (info.flags & casts) == casts;
	facts.two_node = info.flags & VOTEQUORUM_INFO_TWONODE;
	facts.auto_tie_breaker = info.flags & VOTEQUORUM_INFO_AUTO_TIE_BREAKER;
	facts.last_man_standing =
	    info.flags & VOTEQUORUM_INFO_LAST_MAN_STANDING;
	facts.allow_downscale = info.flags & VOTEQUORUM_INFO_ALLOW_DOWNSCALE;
	facts.master_wins = info.flags & VOTEQUORUM_INFO_QDEVICE_MASTER_WINS;
	*ret_tally = votes->tally;
	tally_count(ret_tally, &facts);
	return true;
}

bool
votes_expect(struct votes *votes, unsigned n, struct why *why)
{
	cs_error_t error = votequorum_setexpected(votes->votequorum, n);

	return error == CS_OK || refused(why, "votequorum", error);
}

/* Skips the gaps that removed nodes leave in the nodelist. */
bool
votes_node_at(struct votes *votes, unsigned i, uint32_t *ret_node,
    char *ret_name, size_t size)
{
	for (unsigned index = 0; index < RING_MEMBERS_MAX; index++) {
		*ret_node = corosync_map_node_id(votes->cmap, index);
		if (*ret_node == 0 || i-- > 0)
			continue;
		return corosync_map_text(votes->cmap, ret_name, size,
			   "nodelist.node.%u.name", index) ||
		       corosync_map_text(votes->cmap, ret_name, size,
			   "nodelist.node.%u.ring0_addr", index);
	}
	return false;
}

bool
votes_cluster(struct votes *votes, char *ret_name, size_t size)
{
	char *name = NULL;
	cs_error_t error =
	    cmap_get_string(votes->cmap, "totem.cluster_name", &name);

	if (error != CS_OK && error != CS_ERR_NOT_EXIST)
		return false;
	snprintf(ret_name, size, "%s", error == CS_OK ? name : "");
	free(name);
	return true;
}
