/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/diagnosis.h"

#include <stdio.h>
#include <string.h>

#include "keeper/dispatch/all_databases.h"
#include "keeper/features/replication/port_watch.h"
#include "keeper/features/status/status_json.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_send.h"
#include "keeper/services/group/port_results.h"
#include "lib/wire.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"

static const uint32_t nodes[] = { 1, 7, 4000 };
static const struct moment now = { 1 };
static struct keeper keeper;
static struct peers *peers;
static struct report reports[3];

static void
begin(void)
{
	lone_keeper_init(&keeper, NO_DIRECTORY);
	lone_keeper_lease(&keeper);
	databases_init(&keeper);
	peers = &databases_add(&keeper, "db", now)->peers;
	peers_regroup(peers, nodes, 3);
	for (unsigned i = 0; i < 3; i++) {
		reports[i] = (struct report){ .running = true,
			.answered = true,
			.has_more = true,
			.role = i == 0 ? ROLE_PRIMARY : ROLE_STANDBY,
			.receiving = i != 0,
			.ha_port = 5433,
			.service.client_port = 5432 };
		snprintf(
		    reports[i].name, sizeof(reports[i].name), "n%u", i + 1);
	}
}

static void
probe(unsigned from, unsigned to, enum port_kind kind, enum port_state state)
{
	reports[from - 1].service.ports[kind] |=
	    port_results_bits(peers, nodes[to - 1], state);
}

/* The reports are encoded and decoded on their way. */
static bool
shows(const char *phrase)
{
	static unsigned char buf[MESSAGE_BYTES_MAX];
	static char text[ANSWER_TEXT_MAX];
	struct wire_packet packet;
	struct report report;

	for (unsigned i = 0; i < 3; i++) {
		size_t n = MESSAGE_PUT(
		    buf, sizeof(buf), "db", PACKET_REPORT, &reports[i]);

		CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
		CHECK(MESSAGE_GET(&packet, PACKET_REPORT, &report));
		report.node = nodes[i];
		CHECK(peers_post(peers, &report, now));
	}
	(void)status_json_print(&keeper, "", now, text, sizeof(text));
	return HAS_STR(text, phrase);
}

static void
an_older_primary_has_no_metric(void)
{
	begin();
	CHECK(shows("\"writes_waiting_s\":0") && !shows("\"fault\":"));
	reports[0].service = (struct service_state){ 0 };
	CHECK(!shows("writes_waiting_s") && !shows("\"fault\":"));
}

static void
a_wait_has_its_cause(void)
{
	begin();
	reports[0].service = (struct service_state){ .client_port = 5432,
		.cause = WAIT_TOO_FEW,
		.waited_s = 70000,
		.nneeded = 2,
		.nstreaming = 1 };
	reports[2].building = true;
	CHECK(shows("(1 of 2 needed); n3 is being rebuilt") && shows(":70000"));
	reports[2].building = false;
	reports[0].service.hands_over = true;
	probe(2, 1, PORT_REPLICATION, PORT_LOSES_LONG);
	CHECK(shows(
	    "writes wait: long packets from n2 do not reach the replication port 5433 of n1; n1 hands over"));
	reports[0].service.cause = WAIT_REPLAY;
	CHECK(shows("writes wait: synchronous_commit is remote_apply"));
	reports[0].service.cause = WAIT_NOT_ALLOWED;
	CHECK(shows("writes wait: the keepers have not allowed n1"));
	reports[0].service.cause = 200;
	CHECK(shows("writes wait: this release does not know"));
}

static void
one_standby_without_a_stream_is_named(void)
{
	begin();
	probe(2, 1, PORT_REPLICATION, PORT_OPEN);
	probe(3, 1, PORT_REPLICATION, PORT_CLOSED);
	CHECK(!shows("\"fault\":"));
	reports[2].receiving = false;
	CHECK(shows("\"n3 cannot reach the replication port 5433 of n1"));
}

static void
a_client_port_is_a_fault_if_another_is_open(void)
{
	begin();
	probe(1, 3, PORT_CLIENTS, PORT_CLOSED);
	probe(2, 3, PORT_CLIENTS, PORT_CLOSED);
	CHECK(shows("n1, n2 cannot reach the clients' port 5432 of n3"));
	CHECK(shows("\"fault\":false") && shows("\"ports_unreachable\":1"));
	probe(3, 1, PORT_CLIENTS, PORT_OPEN);
	CHECK(shows("\"fault\":true"));
}

CHECK_CASES(an_older_primary_has_no_metric, a_wait_has_its_cause,
    one_standby_without_a_stream_is_named,
    a_client_port_is_a_fault_if_another_is_open)
