/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/decide_monitor.h"

#include <stdio.h>
#include <string.h>

#include "agents/opengauss/facts.h"
#include "agents/opengauss/origin.h"
#include "gauss/monitor_note.h"
#include "lib/fnv1a.h"
#include "lib/why.h"

static bool
was_primary(const struct agent_facts *facts)
{
	return facts->memory.last_role == ROLE_PRIMARY;
}

static struct health
health_of(enum ocf_status status)
{
	return (struct health){ status, false };
}

/* During a rebuild, and between two attempts, there is no database process.
 * That is not an error: for "not running" Pacemaker would restart the
 * resource. */
static bool
is_being_built(const struct agent_facts *facts)
{
	return facts->build == BUILD_RUNNING ||
	       (facts->memory.rebuilding &&
		   (facts->presence == PROCESS_ABSENT ||
		       facts->presence == PROCESS_DYING));
}

/*
 * Returns the monitor's result for a standby that needs a rebuild. While the
 * copy runs, the result is "healthy", because gaussha status shows the rebuild
 * anyway.
 */
static struct health
judge_rebuild(const struct agent_facts *facts, struct why *why)
{
	if (facts->build != BUILD_RUNNING &&
	    facts->memory.repair != REPAIR_COPYING)
		decide_repair_why(facts, why);
	return health_of(why->text[0] == '\0' ? OCF_SUCCESS : OCF_DEGRADED);
}

/*
 * Returns true if the keeper has seen the primary die and withdrawn its score,
 * so that Pacemaker is about to demote it and promote another node. A monitor
 * that reports the failure meanwhile would only add a failed action and a fail
 * count.
 */
static bool
is_death_reported(const struct agent_facts *facts)
{
	return facts->presence != PROCESS_RUNNING && facts->is_registered &&
	       facts->around.death_is_reported && was_primary(facts);
}

bool
decide_monitor_awaits_keeper(const struct agent_facts *facts)
{
	return (facts->presence == PROCESS_STRAY ||
		   facts->presence == PROCESS_DYING) &&
	       was_primary(facts) && facts->is_registered &&
	       !facts->around.death_is_reported;
}

/*
 * Returns how the server fails to answer, as words that follow "the database"
 * in the exit reason.
 */
static const char *
silence_text(const struct agent_facts *facts)
{
	static const char *const texts[] = {
		[SESSION_REFUSED] = "runs, but does not listen",
		[SESSION_STOPPING] = "is shutting down",
		[SESSION_NO_ANSWER] = "takes connections, but does not answer",
		[SESSION_STARTING] = "is starting up",
		[SESSION_DENIED] = "runs, but refuses this agent's connection",
	};

	if (facts->stuck)
		return "does not answer: its process is stopped, or stuck in "
		       "the kernel";
	return texts[facts->failure];
}

/*
 * Judges a server that does not reply. A primary fails only if the keeper
 * agrees. A standby whose disk hangs does not fail, because a restart repairs
 * no disk, and its stop would hang.
 */
static struct health
judge_silence(const struct agent_facts *facts, unsigned tries, struct why *why)
{
	unsigned times = facts->memory.slow + 1;
	bool counts = was_primary(facts) || facts->disk.fault != DISK_HANGS;

	why_set(why, "the database %s (%u of %u times in a row)%s%s",
	    silence_text(facts), times < tries ? times : tries, tries,
	    facts->refusal[0] != '\0' ? ": " : "", facts->refusal);
	if (counts && times >= tries && !facts->keeps_primary)
		return (struct health){ was_primary(facts) ? OCF_FAILED_PROMOTED
							   : OCF_ERR_GENERIC,
			true };
	return (struct health){ was_primary(facts) ? OCF_DEGRADED_PROMOTED
						   : OCF_DEGRADED,
		counts };
}

/*
 * Returns true if the server runs but does not reply. "Starting up" and a
 * refused login are replies.
 */
static bool
is_silent(const struct agent_facts *facts)
{
	return facts->presence == PROCESS_RUNNING && !facts->answers &&
	       (facts->stuck || (facts->failure != SESSION_STARTING &&
				    facts->failure != SESSION_DENIED));
}

static struct health
judge_standby(const struct agent_facts *facts, struct why *why)
{
	if (!db_detail_needs_build(facts->server.detail))
		return health_of(OCF_SUCCESS);
	if (facts->memory.repair >= REPAIR_WAITING)
		return judge_rebuild(facts, why);
	why_set(why, "the standby does not follow and must be rebuilt: %s",
	    db_detail_text(facts->server.detail));
	return health_of(OCF_DEGRADED);
}

bool
decide_monitor_has_wrong_role(const struct agent_facts *facts)
{
	enum role role = facts->server.role;

	if (!facts->answers)
		return false;
	return (facts->wanted == ROLE_CASCADE_STANDBY &&
		   role == ROLE_STANDBY) ||
	       (facts->wanted == ROLE_STANDBY && role == ROLE_CASCADE_STANDBY);
}

bool
decide_monitor_must_change_role(const struct agent_facts *facts)
{
	return decide_monitor_has_wrong_role(facts) &&
	       facts->memory.misplaced > 0;
}

bool
decide_monitor_must_be_restarted(const struct agent_facts *facts)
{
	return facts->is_registered &&
	       facts->around.task == REQUEST_TASK_RESTART && facts->answers &&
	       origin_is_standby(facts->server.role);
}

static struct health
by_role(const struct agent_facts *facts, struct why *why)
{
	switch (facts->server.role) {
	case ROLE_PRIMARY:
		return health_of(OCF_RUNNING_PROMOTED);
	case ROLE_STANDBY:
	case ROLE_CASCADE_STANDBY:
	case ROLE_MAIN_STANDBY:
		return judge_standby(facts, why);
	case ROLE_NORMAL:
	case ROLE_PENDING:
	case ROLE_UNKNOWN:
		break;
	}
	/* A server in the role Normal accepts writes independently of any
	 * primary; a Pending one does nothing. Both were started by hand, and a
	 * restart as a standby corrects this. */
	why_set(why,
	    "the database runs in the role %s, not as primary or "
	    "standby",
	    db_role_text(facts->server.role));
	return health_of(OCF_ERR_GENERIC);
}

static struct health
judge_running(const struct agent_facts *facts, unsigned tries, struct why *why)
{
	if (facts->answers)
		return by_role(facts, why);
	if (is_silent(facts))
		return judge_silence(facts, tries, why);
	if (facts->failure != SESSION_DENIED)
		return health_of(OCF_SUCCESS);
	/* A server that rejects the agent's connection has not failed. */
	why_set(
	    why, "the database %s: %s", silence_text(facts), facts->refusal);
	return health_of(
	    was_primary(facts) ? OCF_DEGRADED_PROMOTED : OCF_DEGRADED);
}

/*
 * Turns a healthy result into "degraded", never into a failure, if the database
 * works but its disk has an error, no keeper runs, commits wait, the socket's
 * file is missing, or the next start would fail.
 */
static struct health
judge_surroundings(
    const struct agent_facts *facts, struct health health, struct why *why)
{
	const struct why *reason = &facts->lost_socket;
	bool has_defect = facts->start_defect.text[0] != '\0';

	if (facts->fault.text[0] != '\0')
		reason = &facts->fault;
	else if (facts->keeper_problem.text[0] != '\0')
		reason = &facts->keeper_problem;
	else if (reason->text[0] == '\0')
		reason = &facts->disk.warning;
	if ((reason->text[0] == '\0' && !has_defect) ||
	    (health.status != OCF_SUCCESS &&
		health.status != OCF_RUNNING_PROMOTED))
		return health;
	*why = *reason;
	if (has_defect)
		why_set(why, "%.240s%sits next start would fail: %.240s",
		    reason->text, reason->text[0] != '\0' ? "; " : "",
		    facts->start_defect.text);
	return health_of(health.status == OCF_SUCCESS ? OCF_DEGRADED
						      : OCF_DEGRADED_PROMOTED);
}

/*
 * Judges a start that waits for a dead server to exit. A long core dump is
 * reported as degraded, because only an administrator may abort it.
 */
static struct health
judge_deferred_start(
    const struct agent_facts *facts, unsigned tries, struct why *why)
{
	if (facts->presence != PROCESS_DYING || facts->memory.slow + 1 < tries)
		return (struct health){ OCF_SUCCESS, true };
	why_set(why,
	    "the database has died, and starts again when process %d has written its dump and exited",
	    (int)facts->pid);
	return (struct health){ OCF_DEGRADED, true };
}

struct health
decide_monitor(const struct agent_facts *facts, bool probe, unsigned tries,
    struct why *ret_why)
{
	why_set(ret_why, "%s", "");
	if (is_being_built(facts) && (!probe || facts->build == BUILD_RUNNING))
		return judge_rebuild(facts, ret_why);
	if (facts->starts && facts->presence != PROCESS_RUNNING)
		return health_of(OCF_SUCCESS);
	if (facts->memory.start_deferred &&
	    facts->presence != PROCESS_RUNNING && !probe)
		return judge_deferred_start(facts, tries, ret_why);
	if (is_death_reported(facts) && !probe)
		return health_of(OCF_RUNNING_PROMOTED);
	if (facts->answers && facts->server.role == ROLE_PRIMARY &&
	    facts->is_registered && facts->around.awaits_promotion && !probe)
		return health_of(OCF_SUCCESS);
	switch (facts->presence) {
	case PROCESS_ABSENT:
	case PROCESS_DYING:
		if (!probe)
			why_set(ret_why, "the database is not running");
		return health_of(OCF_NOT_RUNNING);
	case PROCESS_STRAY:
		why_set(ret_why,
		    "the database is down, but process %d still runs in its "
		    "data directory",
		    (int)facts->pid);
		return health_of(OCF_ERR_GENERIC);
	case PROCESS_RUNNING:
		break;
	}
	return judge_surroundings(
	    facts, judge_running(facts, tries, ret_why), ret_why);
}

void
decide_monitor_result(const struct agent_facts *facts, unsigned tries,
    uint16_t interval_s, struct request_monitor *ret_result)
{
	const struct disk_facts *disk = &facts->disk;

	memset(ret_result, 0, sizeof(*ret_result));
	ret_result->probed_at = disk->probed_at;
	ret_result->interval_s = interval_s;
	ret_result->is_primary = was_primary(facts);
	ret_result->is_stuck = facts->stuck;
	if (disk->fault == DISK_HANGS)
		ret_result->disk = REQUEST_DISK_STALLS;
	else if (disk->fault != DISK_SOUND)
		ret_result->disk = REQUEST_DISK_FAILS;
	else if (moment_is_set(disk->probed_at))
		ret_result->disk = REQUEST_DISK_WORKS;
	if (is_silent(facts))
		ret_result->silence = facts->memory.slow + 1 >= tries
					  ? REQUEST_SILENT_FOR_LONG
					  : REQUEST_SILENT;
}

void
decide_monitor_note(const struct agent_facts *facts, const struct why *reason,
    struct monitor_note *ret_note)
{
	unsigned builds = facts->memory.builds;
	bool is_in_service =
	    facts->answers && facts->memory.repair < REPAIR_WAITING;

	*ret_note =
	    (struct monitor_note){ .tries = builds < UINT8_MAX ? builds
							       : UINT8_MAX };
	if (facts->build == BUILD_RUNNING)
		ret_note->copied_kb = facts->copy.kb;
	if (!is_in_service)
		snprintf(ret_note->obstacle, sizeof(ret_note->obstacle), "%.*s",
		    (int)sizeof(ret_note->obstacle) - 1, reason->text);
}

/*
 * The largest hash of an exit reason; it must fit into the agent's state file
 * (saved_state.h). The hash is never 0, which means that there was no reason.
 */
#define REASON_HASH_MAX 999999999

static unsigned
hash_reason(const char *sentence)
{
	uint32_t number = FNV1A_BEGIN;

	for (; *sentence != '\0'; sentence++)
		if (*sentence < '0' || *sentence > '9')
			number = fnv1a_add(number, sentence, 1);
	return number % REASON_HASH_MAX + 1;
}

unsigned
decide_monitor_refresh_reason(
    unsigned last_hash, struct health *health, struct why *why)
{
	bool is_promoted = health->status == OCF_DEGRADED_PROMOTED;
	unsigned now = hash_reason(why->text);

	if (health->status != OCF_DEGRADED && !is_promoted)
		return 0;
	if (last_hash == 0 || last_hash == now)
		return now;
	health->status = is_promoted ? OCF_RUNNING_PROMOTED : OCF_SUCCESS;
	why_set(why, "%s", "");
	return 0;
}
