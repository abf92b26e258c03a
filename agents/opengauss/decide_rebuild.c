/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/decide_rebuild.h"

#include <string.h>

#include "agents/opengauss/facts.h"
#include "keeper/api/params.h"
#include "lib/why.h"

/* Space for the WAL of a new copy, which the primary's size does not include.
 */
#define WAL_SPACE_MB 512

static bool
is_foreign(const struct facts *facts)
{
	return facts->is_registered && facts->around.is_foreign;
}

static bool
is_up_and_unusable(const struct facts *facts)
{
	return facts->presence == PROCESS_RUNNING && facts->answers &&
	       (facts->server.role == ROLE_STANDBY ||
		   facts->server.role == ROLE_CASCADE_STANDBY) &&
	       (db_detail_needs_build(facts->server.detail) ||
		   is_foreign(facts));
}

/* The server is down, and cannot start with this data. */
static bool
is_down_and_unusable(const struct facts *facts)
{
	return facts->presence == PROCESS_ABSENT &&
	       (facts->half_built || facts->superseded ||
		   (facts->memory.rebuilding && facts->build != BUILD_DONE));
}

/* An administrator requested the rebuild of this node. */
static bool
is_asked_for(const struct facts *facts)
{
	return facts->is_registered &&
	       facts->around.task == REQUEST_TASK_REBUILD &&
	       (is_down_and_unusable(facts) ||
		   (facts->presence == PROCESS_RUNNING && facts->answers &&
		       facts->server.role != ROLE_PRIMARY));
}

/* An administrator may have put other data in the place of a failed build. That
 * is started too, and then judged anew. */
static bool
is_done(const struct facts *facts)
{
	return facts->presence == PROCESS_ABSENT && facts->memory.rebuilding &&
	       (facts->build == BUILD_DONE || facts->is_replaced) &&
	       !facts->half_built && !facts->superseded;
}

/* A full disk does not prevent a build, which first empties the directory. */
static bool
can_be_written(const struct facts *facts)
{
	return facts->disk.trouble == DISK_SOUND ||
	       facts->disk.trouble == DISK_FULL;
}

unsigned
decide_rebuild_tries(const struct facts *facts)
{
	return facts->is_registered && facts->memory.built_term != 0 &&
		       facts->around.primary_term > facts->memory.built_term
		   ? 0
		   : facts->memory.builds;
}

static bool
is_too_soon_to_rebuild(const struct facts *facts)
{
	unsigned more = facts->memory.builds - REBUILDS_MAX;

	if (decide_rebuild_tries(facts) < REBUILDS_MAX)
		return false;
	if (more > REBUILD_DOUBLES)
		more = REBUILD_DOUBLES;
	return facts->build_age_s < (unsigned)REBUILD_REST_S << more;
}

/*
 * Returns the reason not to build now. gs_ctl copies from the first primary
 * that it finds. If there are two, that may be the wrong one; a primary with an
 * older term than this standby's is certainly wrong.
 */
static enum rebuild
check_source(const struct facts *facts)
{
	const struct answer_surroundings *around = &facts->around;

	if (!facts->is_registered)
		return REBUILD_NO_KEEPER;
	if (around->nprimaries > 1)
		return REBUILD_TWO_PRIMARIES;
	if (around->nprimaries == 0 || around->primary[0] == '\0' ||
	    (facts->answers && !around->is_foreign &&
		around->primary_term < facts->server.term))
		return REBUILD_NO_PRIMARY;
	if (!around->may_build)
		return REBUILD_COUNTED_ON;
	if (facts->space.needed_mb > facts->space.free_mb)
		return REBUILD_NO_SPACE;
	return REBUILD_BEGIN;
}

bool
decide_rebuild_follows(const struct facts *facts)
{
	return facts->answers && facts->server.receiving &&
	       (facts->server.db_state == DB_STATE_NORMAL ||
		   facts->server.db_state == DB_STATE_CATCHUP);
}

bool
decide_rebuild_is_replicated(const struct facts *facts)
{
	return facts->is_registered && facts->answers &&
	       facts->around.is_replicated;
}

/* The last build from this primary was permitted, and the server has not run
 * since. */
static bool
is_retry(const struct facts *facts)
{
	return facts->presence == PROCESS_ABSENT && facts->memory.builds > 0 &&
	       facts->memory.built_term == facts->around.primary_term &&
	       !facts->ran_alone;
}

enum content
decide_rebuild_content(const struct facts *facts)
{
	enum content content = (enum content)facts->around.content;
	bool runs = facts->presence != PROCESS_ABSENT;

	if (facts->superseded)
		return CONTENT_SUPERSEDED;
	if (facts->has_guest)
		return CONTENT_UNPROVEN;
	if ((!runs && facts->half_built) || is_retry(facts))
		return CONTENT_NONE;
	if (facts->answers &&
	    facts->server.detail == DETAIL_SYSTEM_ID_NOT_MATCHED)
		return CONTENT_OTHER_DATABASE;
	if (!facts->is_registered || (runs && !facts->around.sees_server))
		content = CONTENT_UNSEEN;
	if (content == CONTENT_UNSEEN && decide_rebuild_follows(facts))
		return CONTENT_CONTAINED;
	/* A copy that this agent has made need not have streamed yet. */
	if (content == CONTENT_STRANGER && facts->memory.builds > 0)
		content = CONTENT_UNACKNOWLEDGED;
	if (!decide_overwrite_is_proof(content))
		return content;
	/* The keeper may know less than before, as after a switch of regions.
	 * Data that only rebuild=keep holds back is CONTENT_UNPROVEN. */
	if (facts->memory.held > CONTENT_UNPROVEN &&
	    !decide_rebuild_follows(facts))
		return (enum content)facts->memory.held;
	/* A copy that this agent has made may have its source's note. */
	if (facts->was_async && content == CONTENT_UNACKNOWLEDGED &&
	    facts->memory.builds == 0)
		return CONTENT_OUTSIDE;
	return facts->ran_alone ? CONTENT_OUTSIDE : content;
}

/* Every build passes here. */
static enum rebuild
check_overwrite(const struct facts *facts)
{
	struct overwrite_facts data = {
		.content = decide_rebuild_content(facts),
		.can_keep = !facts->is_immovable,
		.is_ordered = is_asked_for(facts),
	};

	switch (decide_overwrite(&data)) {
	case OVERWRITE_ALLOWED:
		return REBUILD_BEGIN;
	case OVERWRITE_KEEP:
		return REBUILD_KEEP_FIRST;
	case OVERWRITE_REFUSED:
		break;
	}
	return data.content == CONTENT_UNSEEN ? REBUILD_UNEXAMINED
					      : REBUILD_NO_COPY;
}

/*
 * A standby with the primary's term only lags behind. A standby with an older
 * term has WAL of its own if its WAL extends beyond the position at which the
 * next primary took over. A half built directory has nothing to lose.
 */
enum rebuild_loss
decide_rebuild_loss(const struct facts *facts)
{
	const struct server_state *server = &facts->server;

	if (is_foreign(facts))
		return REBUILD_LOSES_UNKNOWN;
	if (!facts->answers || server->term >= facts->around.primary_term)
		return REBUILD_LOSES_NOTHING;
	if (facts->around.fork_lsn == 0 || server->lsn.bytes == 0)
		return REBUILD_LOSES_UNKNOWN;
	return server->lsn.bytes > facts->around.fork_lsn
		   ? REBUILD_LOSES_RANGE
		   : REBUILD_LOSES_NOTHING;
}

/* By a restore, an administrator has requested the rebuild. */
static enum rebuild_policy
policy_for(const struct facts *facts, enum rebuild_policy configured)
{
	return facts->superseded ? REBUILD_ALWAYS : configured;
}

/* rebuild=keep also keeps commits that were never acknowledged. A restore and a
 * change of regions are orders to keep a copy and continue. */
static bool
is_kept_in_place(const struct facts *facts, enum rebuild_policy policy)
{
	enum content content = decide_rebuild_content(facts);

	if (policy_for(facts, policy) != REBUILD_UNLESS_LOST ||
	    facts->around.keeps_copy || content == CONTENT_NONE ||
	    content == CONTENT_UNSEEN)
		return false;
	return !decide_overwrite_is_proof(content) ||
	       decide_rebuild_loss(facts) != REBUILD_LOSES_NOTHING;
}

enum rebuild
decide_rebuild(const struct facts *facts, enum rebuild_policy policy)
{
	enum rebuild verdict = check_source(facts);

	if (facts->build == BUILD_RUNNING)
		return REBUILD_UNDER_WAY;
	if (is_done(facts))
		return REBUILD_DONE;
	if (!can_be_written(facts) && is_asked_for(facts))
		return REBUILD_NO_DISK;
	if (is_asked_for(facts))
		return verdict == REBUILD_BEGIN ? check_overwrite(facts)
						: verdict;
	if (!is_up_and_unusable(facts) && !is_down_and_unusable(facts))
		return REBUILD_NOT_NEEDED;
	if (policy_for(facts, policy) == REBUILD_NEVER)
		return REBUILD_FORBIDDEN;
	if (!can_be_written(facts))
		return REBUILD_NO_DISK;
	if (is_too_soon_to_rebuild(facts))
		return REBUILD_GIVEN_UP;
	/* Only an administrator ends this wait, so say so even while the record
	 * forbids the rebuild. */
	if ((verdict == REBUILD_BEGIN ||
		(verdict == REBUILD_COUNTED_ON && !is_foreign(facts))) &&
	    is_kept_in_place(facts, policy))
		return REBUILD_KEPT;
	return verdict == REBUILD_BEGIN ? check_overwrite(facts) : verdict;
}

bool
decide_rebuild_is_wanted(const struct facts *facts, enum rebuild_policy policy)
{
	return facts->build != BUILD_RUNNING &&
	       (is_up_and_unusable(facts) || is_down_and_unusable(facts)) &&
	       policy_for(facts, policy) == REBUILD_ALWAYS &&
	       can_be_written(facts) && !is_too_soon_to_rebuild(facts);
}

bool
decide_rebuild_may_precede_start(
    const struct facts *facts, enum rebuild_policy policy)
{
	return policy == REBUILD_ALWAYS && facts->presence == PROCESS_ABSENT &&
	       !facts->half_built && facts->build != BUILD_RUNNING &&
	       check_source(facts) == REBUILD_BEGIN;
}

bool
decide_rebuild_fits_beside(const struct facts *facts)
{
	uint64_t needed_mb = facts->space.needed_mb;

	return facts->space.free_mb >= needed_mb + needed_mb / 4 + WAL_SPACE_MB;
}

static const char *
verdict_text(enum rebuild rebuild)
{
	switch (rebuild) {
	case REBUILD_NOT_NEEDED:
		return "";
	case REBUILD_UNDER_WAY:
		return "a rebuild is under way";
	case REBUILD_DONE:
		return "the rebuild is done, the standby is started";
	case REBUILD_FORBIDDEN:
		return "the standby must be rebuilt by hand, with gs_ctl "
		       "build as the owner of its data, since rebuild=never "
		       "or mode=lite";
	case REBUILD_GIVEN_UP:
		return "rebuilding the standby failed several times: look at "
		       "its log";
	case REBUILD_NO_DISK:
		return "the standby must be rebuilt and waits until its disk "
		       "can be written";
	case REBUILD_NO_KEEPER:
		return "the standby must be rebuilt, but no keeper says from "
		       "which node";
	case REBUILD_NO_PRIMARY:
		return "the standby must be rebuilt, and waits for a primary";
	case REBUILD_TWO_PRIMARIES:
		return "the standby must be rebuilt, but there are two "
		       "primaries";
	case REBUILD_COUNTED_ON:
		return "the standby must be rebuilt, but that is not allowed "
		       "yet";
	case REBUILD_NO_SPACE:
		return "the standby must be rebuilt, but its disk is too small";
	case REBUILD_KEPT:
		return "the standby must be rebuilt, but may have commits that "
		       "no other node has, and rebuild=keep";
	case REBUILD_UNEXAMINED:
		return "the standby must be rebuilt, but the keeper has not examined its data yet";
	case REBUILD_NO_COPY:
		return "the standby is not rebuilt until you run gaussha rebuild";
	case REBUILD_KEEP_FIRST:
	case REBUILD_BEGIN:
		return "the standby is rebuilt from the primary";
	}
	return "";
}

void
decide_rebuild_why(
    const struct facts *facts, enum rebuild rebuild, struct why *ret_why)
{
	char from[LSN_TEXT_MAX], to[LSN_TEXT_MAX];

	if (rebuild == REBUILD_NO_KEEPER)
		why_set(ret_why, "%s: %.400s", verdict_text(rebuild),
		    facts->keeper_problem.text);
	else if (rebuild == REBUILD_KEPT &&
		 decide_rebuild_loss(facts) == REBUILD_LOSES_RANGE)
		why_set(ret_why, "%s: its log from %s to %s",
		    verdict_text(rebuild),
		    lsn_text((struct lsn){ facts->around.fork_lsn }, from),
		    lsn_text(facts->server.lsn, to));
	else if (rebuild == REBUILD_NO_COPY)
		why_set(ret_why, "%s: its data %s", verdict_text(rebuild),
		    decide_overwrite_text(decide_rebuild_content(facts)));
	else if (rebuild == REBUILD_NO_SPACE)
		why_set(ret_why,
		    "the standby must be rebuilt, but its disk is too small: "
		    "%u MB are free, the primary has %u MB",
		    facts->space.free_mb, facts->space.needed_mb);
	else if (rebuild == REBUILD_COUNTED_ON)
		why_set(ret_why, "%s: %.400s", verdict_text(rebuild),
		    facts->around.build_veto.text);
	else
		why_set(ret_why, "%s", verdict_text(rebuild));
}

enum rebuild_policy
decide_rebuild_policy(const struct opengauss_params *params)
{
	const char *value = params->rebuild;

	/* A build overwrites settings with the primary's, which mode=lite
	 * forbids. */
	if (strcmp(value, "never") == 0 || params_are_lite(params))
		return REBUILD_NEVER;
	return strcmp(value, "keep") == 0 ? REBUILD_UNLESS_LOST
					  : REBUILD_ALWAYS;
}
