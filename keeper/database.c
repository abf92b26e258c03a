/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/database.h"

#include "keeper/keeper.h"
#include "keeper/record/history_code.h"
#include "keeper/replication/settings_exchange.h"
#include "lib/text.h"

struct member
database_data(const struct database *database)
{
	struct member data = { .node = database->self };

	if (database->observer.is_seen)
		data.incarnation.id = database->observer.seen.incarnation;
	return data;
}

bool
database_send_call(struct database *database, enum message_code_kind kind,
    const struct message_call *call)
{
	unsigned char buf[256];
	size_t n =
	    message_code_put_call(buf, sizeof(buf), database->name, kind, call);

	return n > 0 && connection_send(database->keeper, buf, n);
}

void
database_send_promotion(
    struct database *database, const struct promotion_entry *entry)
{
	unsigned char buf[1024];
	struct promotion_entry sent = *entry;
	size_t n;

	if (!peers_accept_more(&database->peers))
		sent.details = history_code_imply(sent.cause);
	n = message_code_put_promotion(buf, sizeof(buf), database->name, &sent);
	if (n > 0)
		(void)connection_send(database->keeper, buf, n);
}

bool
database_send_switchover(
    struct database *database, const struct switchover_message *switchover)
{
	unsigned char buf[256];
	size_t n = message_code_put_switchover(
	    buf, sizeof(buf), database->name, switchover);

	return n > 0 && connection_send(database->keeper, buf, n);
}

bool
database_send_task(struct database *database, const struct task_message *task)
{
	unsigned char buf[256];
	size_t n =
	    message_code_put_task(buf, sizeof(buf), database->name, task);

	return n > 0 && connection_send(database->keeper, buf, n);
}

bool
database_send_peer(
    struct database *database, const struct new_peer_message *peer)
{
	unsigned char buf[512];
	size_t n =
	    message_code_put_peer(buf, sizeof(buf), database->name, peer);

	return n > 0 && connection_send(database->keeper, buf, n);
}

bool
database_send_settings(
    struct database *database, const struct primary_settings *settings)
{
	static unsigned char buf[MESSAGE_CODE_MAX];
	size_t n =
	    settings_code_put(buf, sizeof(buf), database->name, settings);

	return n > 0 && connection_send(database->keeper, buf, n);
}

bool
database_send_order(struct database *database, const struct close_order *order)
{
	unsigned char buf[CLOSE_ORDER_BYTES_MAX];
	size_t n = close_order_put(buf, sizeof(buf), database->name, order);

	return n > 0 && connection_send(database->keeper, buf, n);
}

void
database_order_rules(struct database *database, uint32_t node)
{
	const struct instance *instance = &database->observer.worker.instance;
	const struct request_registration *of = &database->registration;
	struct close_order order = { .node = node,
		.access = (enum local_access)of->local_access,
		.port = instance->port,
		.has_parameters = true };

	if (!database->observer.has_worker)
		return;
	TEXT_COPY(order.owner, instance->owner);
	TEXT_COPY(order.replication_access, of->replication_access);
	TEXT_COPY(order.regions, of->regions);
	(void)database_send_order(database, &order);
}

bool
database_may_trust(struct database *database, uint32_t node)
{
	const struct peer *peer = peers_get(&database->peers, node);
	enum local_access access =
	    (enum local_access)database->registration.local_access;

	if (access == LOCAL_ACCESS_ALL ||
	    (peer != NULL && close_order_is_met(peer, access)))
		return true;
	database_order_rules(database, node);
	return false;
}

/* For this node the registration is newer than its report. */
unsigned
database_preferences(
    const struct database *database, const struct report *report)
{
	return report->node == database->self
		   ? database->registration.preferences
		   : report->preferences;
}
