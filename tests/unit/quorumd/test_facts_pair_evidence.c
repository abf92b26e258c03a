/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What tests/simulators/leasesim lacks: several gateways, ARP, and other
 * settings. */
#include "quorumd/facts.h"

#include <string.h>

#include "tests/unit/check.h"

static struct facts facts;
static struct gateway gateways[3];
static struct pair_evidence pair;
static struct moment now;

/* Plays rounds of pings, which this set of gateways answers. */
static void
ping(unsigned rounds, unsigned answering)
{
	while (rounds-- > 0) {
		now = moment_after(now, 300);
		for (unsigned i = 0; i < 3; i++) {
			uint16_t number = ping_gateway_next(
			    &gateways[i], &facts.setting.rules, now);

			if (answering >> i & 1)
				ping_gateway_on_reply(
				    &gateways[i], &facts.setting.rules, number);
		}
		facts_pair_update(&pair, &facts, gateways, now);
	}
}

static void
begin(void)
{
	facts = (struct facts){
		.config = { .self = 1,
		    .nnodes = 2,
		    .nodes = { { .id = 1 }, { .id = 2 } },
		    .tolerance_s = 2 },
		.qdevice.is_entitled = 1,
		.setting = { .ngateways = 3,
		    .needed = 2,
		    .rules = { 300, 2, 3 } },
	};
	memset(gateways, 0, sizeof(gateways));
	memset(&pair, 0, sizeof(pair));
	now = (struct moment){ 100000 };
	ping(10, 07);
}

static void
most_gateways_must_answer(void)
{
	begin();
	ping(10, 06);
	CHECK_EQ(pair.evidence.quiet.ms, 100300);
	CHECK_EQ(pair.evidence.covered.ms, now.ms);
	ping(10, 04);
	CHECK_EQ(pair.evidence.quiet.ms, now.ms);
	CHECK_EQ(pair.evidence.covered.ms, now.ms - 3000);
}

static void
a_lost_ping_or_a_pause_restarts_the_quiet(void)
{
	begin();
	ping(1, 0);
	ping(1, 07);
	CHECK_EQ(pair.evidence.quiet.ms, now.ms);
	now = moment_after(now, 1000);
	ping(1, 07);
	CHECK_EQ(pair.evidence.quiet.ms, now.ms);
}

static void
a_node_that_only_sends_arp_gives_no_evidence(void)
{
	begin();
	peer_liveness_on_sign(&facts.liveness, 1, PEER_LIVENESS_ARP, now);
	ping(2, 07);
	CHECK_EQ(pair.evidence.quiet.ms, now.ms - 600);
	CHECK_EQ(pair.evidence.covered.ms, now.ms - 600);
}

static void
a_gateway_that_is_missed_late_allows_no_limit(void)
{
	begin();
	facts.setting.rules.tries_down = 4;
	ping(1, 07);
	CHECK_EQ(pair.evidence.at.ms, 0);
}

static void
silence_covers_only_a_node_that_may_act_on_it(void)
{
	begin();
	facts.qdevice.is_entitled = 0;
	ping(10, 07);
	CHECK_EQ(pair.evidence.covered.ms, now.ms - 3000);
}

static void
a_pair_that_depends_on_a_power_switch_has_no_limit(void)
{
	begin();
	facts.qdevice.has_switch = 1;
	ping(1, 07);
	CHECK_EQ(pair.evidence.at.ms, 0);
}

CHECK_CASES(silence_covers_only_a_node_that_may_act_on_it,
    a_pair_that_depends_on_a_power_switch_has_no_limit,
    most_gateways_must_answer, a_lost_ping_or_a_pause_restarts_the_quiet,
    a_node_that_only_sends_arp_gives_no_evidence,
    a_gateway_that_is_missed_late_allows_no_limit)
