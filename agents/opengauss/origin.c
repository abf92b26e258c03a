/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/origin.h"

#include "agents/opengauss/facts.h"

bool
origin_forbids_start(const struct data_origin *origin)
{
	return origin->half_built || origin->superseded;
}

enum role
origin_known_role(const struct agent_facts *facts)
{
	return facts->answers ? facts->server.role : facts->memory.last_role;
}

bool
origin_is_standby(enum role role)
{
	return role == ROLE_STANDBY || role == ROLE_CASCADE_STANDBY;
}

bool
decide_origin_is_foreign(const struct agent_facts *facts)
{
	return facts->is_registered && facts->around.is_foreign;
}

bool
decide_origin_follows(const struct agent_facts *facts)
{
	return facts->answers && facts->server.receiving &&
	       (facts->server.db_state == DB_STATE_NORMAL ||
		   facts->server.db_state == DB_STATE_CATCHUP);
}

bool
decide_origin_is_replicated(const struct agent_facts *facts)
{
	return facts->is_registered && facts->answers &&
	       facts->around.is_replicated;
}

/*
 * Returns true if a build from this primary was permitted before, and the
 * server has not streamed since.
 */
static bool
is_repeated_build(const struct agent_facts *facts)
{
	return facts->memory.builds > 0 &&
	       facts->memory.built_term == facts->around.primary_term &&
	       !facts->origin.ran_alone;
}

enum content
decide_origin_content(const struct agent_facts *facts)
{
	enum content content = (enum content)facts->around.content;
	bool runs = facts->presence != PROCESS_ABSENT &&
		    facts->presence != PROCESS_DYING;

	if (facts->origin.superseded)
		return CONTENT_SUPERSEDED;
	if (facts->inspection.has_guest)
		return CONTENT_UNPROVEN;
	if (!runs && (facts->origin.half_built || is_repeated_build(facts)))
		return CONTENT_NONE;
	if (facts->answers &&
	    facts->server.detail == DETAIL_SYSTEM_ID_NOT_MATCHED)
		return CONTENT_OTHER_DATABASE;
	if (!facts->is_registered || (runs && !facts->around.sees_server))
		content = CONTENT_UNSEEN;
	if (content == CONTENT_UNSEEN && decide_origin_follows(facts))
		return CONTENT_CONTAINED;
	/*
	 * CONTENT_STRANGER means that the data has never followed a primary of
	 * this cluster. That is expected of a copy that this agent has just
	 * built, so such a copy may be overwritten.
	 */
	if (content == CONTENT_STRANGER && facts->memory.builds > 0)
		content = CONTENT_UNACKNOWLEDGED;
	if (!decide_overwrite_is_proof(content))
		return content;
	/*
	 * If an earlier verdict on the data made the rebuild wait for an
	 * administrator, keep that verdict, because the keeper may know less
	 * now, as after a switch of regions. CONTENT_UNPROVEN is not kept: it
	 * only marks data for which the parameter rebuild=keep prevents the
	 * rebuild.
	 */
	if (facts->memory.held > CONTENT_UNPROVEN &&
	    !decide_origin_follows(facts))
		return (enum content)facts->memory.held;
	/*
	 * Ignore the marker that the server ran without a synchronous standby
	 * (was_async) after a build by this agent, because the build may have
	 * copied it from the source node.
	 */
	if (facts->origin.was_async && content == CONTENT_UNACKNOWLEDGED &&
	    facts->memory.builds == 0)
		return CONTENT_OUTSIDE;
	if (facts->origin.ran_alone)
		return CONTENT_OUTSIDE;
	/*
	 * Without a running server, nothing confirms that this is still the
	 * data that the keeper has judged.
	 */
	if (!runs && (facts->memory.is_damaged || facts->memory.builds == 0))
		return CONTENT_UNPROVEN;
	return content;
}

/*
 * A standby with the primary's term only lags behind. A standby with an older
 * term has WAL of its own if its WAL extends beyond the position at which the
 * next primary took over. A half built directory has nothing to lose.
 */
enum rebuild_loss
decide_origin_loss(const struct agent_facts *facts)
{
	const struct server_state *server = &facts->server;

	if (decide_origin_is_foreign(facts))
		return REBUILD_LOSES_UNKNOWN;
	if (!facts->answers || server->term >= facts->around.primary_term)
		return REBUILD_LOSES_NOTHING;
	if (facts->around.fork_lsn == 0 || server->lsn.bytes == 0)
		return REBUILD_LOSES_UNKNOWN;
	return server->lsn.bytes > facts->around.fork_lsn
		   ? REBUILD_LOSES_RANGE
		   : REBUILD_LOSES_NOTHING;
}
