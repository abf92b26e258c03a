/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keeper's answers to fence_gaussha. */
#include "lib/text.h"
#include "tests/unit/simulated/script.h"

/* Pacemaker does not fence, so that the script sends the only requests. */
static void
run(void (*script)(void))
{
	struct sim_config config = world_usual_config();

	config.has_fencing = false;
	script_run(&config, script);
}

static struct answer
request_fencing(struct node *node, const struct node *target)
{
	struct request request = { .kind = REQUEST_FENCE };
	struct answer answer;

	request.fence.node = target->name;
	CHECK(node_request(node, &request, &answer));
	return answer;
}

static void
fence_from_minority(void)
{
	struct node *lonely = cast.standbys[0];
	struct answer answer;

	world.healthy = cast.primary;
	lonely->side = 1;
	/* An earlier order may arrive as the last message of the old ring. */
	CHECK(AWAIT(script_record(lonely) == NULL));
	CHECK(AWAIT((answer = request_fencing(lonely, cast.primary)).kind !=
		    ANSWER_WAITING));
	CHECK_EQ(answer.kind, ANSWER_REFUSED);
	CHECK_HAS(answer.why.text, "may fence nobody");
	/* By then the primary's lease has expired, as far as this node knows.
	 */
	CHECK(
	    STAYS(request_fencing(lonely, cast.primary).kind == ANSWER_REFUSED,
		2 * corosync_lease_times(cast.primary).wait_ms));
	lonely->side = 0;
	CHECK(AWAIT(judge_is_whole()));
	CHECK_EQ(script_rebooted(), 0);
}

static void
a_node_in_the_minority_is_refused_at_once(void)
{
	run(fence_from_minority);
}

static bool
is_leased(struct node *node)
{
	here = node;
	return node_lease_is_held(&node->keeper, sim_moment_now());
}

static void
fence_standby_without_lease(void)
{
	struct node *silent = cast.standbys[0];
	struct answer answer;

	world.healthy = cast.primary;
	/* A keeper has a lease for a while after its start. */
	CHECK(AWAIT(!is_leased(silent)));
	CHECK(STAYS(
	    !is_leased(silent), corosync_lease_times(cast.primary).wait_ms));
	silent->side = 1;
	CHECK(AWAIT(script_have_view(silent->cluster & ~silent->bit)));
	answer = request_fencing(cast.primary, silent);
	CHECK_EQ(answer.kind, ANSWER_DONE);
	CHECK_HAS(answer.why.text, "has no lease");
}

static void
a_standby_without_a_lease_is_fenced_at_once(void)
{
	run(fence_standby_without_lease);
}

/* The requests never pause for long enough to begin a new fencing. */
static void
fence_again_after_return(void)
{
	struct node *node = cast.primary, *target = cast.standbys[0];

	CHECK(AWAIT(request_fencing(node, target).kind == ANSWER_DONE));
	CHECK(AWAIT(request_fencing(node, target).kind != ANSWER_REFUSED &&
		    !target->is_on));
	CHECK(AWAIT(script_have_view(node->cluster & ~target->bit) &&
		    request_fencing(node, target).kind == ANSWER_DONE));
	target->boots_at = world.now;
	CHECK(AWAIT(script_have_view(node->cluster)));
	CHECK_EQ(request_fencing(node, target).kind, ANSWER_WAITING);
	CHECK(AWAIT(request_fencing(node, target).kind == ANSWER_DONE));
	CHECK(host_is_fenced(target) || !target->is_on);
}

static void
a_proof_does_not_hold_for_a_target_that_has_come_back(void)
{
	run(fence_again_after_return);
}

static void
fence_without_controller(void)
{
	struct node *node = cast.standbys[0], *target = cast.primary;
	struct answer answer;

	world.healthy = target;
	target->resource.lacks_controller = true;
	CHECK(AWAIT(
	    (answer = request_fencing(node, target)).kind != ANSWER_WAITING));
	CHECK_EQ(answer.kind, ANSWER_REFUSED);
	CHECK_HAS(answer.why.text, "is healthy, only its Pacemaker controller");
	CHECK(STAYS(script_primary_lives(), 6000));
	CHECK_EQ(script_rebooted(), 0);

	world.healthy = NULL;
	CHECK(AWAIT(
	    (answer = request_fencing(node, target)).kind != ANSWER_WAITING));
	CHECK_EQ(answer.kind, ANSWER_DONE);
	CHECK(AWAIT(script_standby_serves()));
}

static void
a_primary_without_its_controller_is_spared_until_pacemaker_insists(void)
{
	run(fence_without_controller);
}

static void
fence_without_cib_manager(void)
{
	struct node *node = cast.standbys[0], *target = cast.primary;
	int64_t until = world.now + 1500;
	struct answer answer;

	world.healthy = target;
	target->resource.lacks_controller = true;
	target->resource.lacks_cib_manager = true;
	CHECK(AWAIT(request_fencing(node, target).kind != ANSWER_WAITING ||
		    world.now >= until));
	CHECK(script_primary_lives());

	world.healthy = NULL;
	CHECK(AWAIT(
	    (answer = request_fencing(node, target)).kind != ANSWER_WAITING));
	CHECK_EQ(answer.kind, ANSWER_DONE);
	CHECK(AWAIT(script_standby_serves()));
}

static void
a_primary_is_not_spared_if_its_cib_manager_does_not_return(void)
{
	run(fence_without_cib_manager);
}

static void
fence_without_controller_and_database(void)
{
	struct node *node = cast.standbys[0], *target = cast.primary;
	int64_t since = world.now;
	struct answer answer;

	target->resource.lacks_controller = true;
	/* Without a controller, Pacemaker recovers nothing on that node. */
	target->resource.joins_at = NEVER;
	server_kill(target);
	world_pass(100);
	CHECK(AWAIT(
	    (answer = request_fencing(node, target)).kind != ANSWER_WAITING));
	CHECK_EQ(answer.kind, ANSWER_DONE);
	CHECK_LT(world.now - since, 1000);
	CHECK(AWAIT(script_standby_serves()));
}

static void
a_dead_primary_does_not_wait_for_its_controller(void)
{
	run(fence_without_controller_and_database);
}

CHECK_CASES(a_dead_primary_does_not_wait_for_its_controller,
    a_primary_is_not_spared_if_its_cib_manager_does_not_return,
    a_primary_without_its_controller_is_spared_until_pacemaker_insists,
    a_proof_does_not_hold_for_a_target_that_has_come_back,
    a_node_in_the_minority_is_refused_at_once,
    a_standby_without_a_lease_is_fenced_at_once)
