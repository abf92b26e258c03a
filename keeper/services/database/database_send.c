/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/database/database_send.h"

#include "keeper/keeper.h"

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
	size_t n;

	n = message_code_put_promotion(buf, sizeof(buf), database->name, entry);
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

void
database_send_view_message(
    struct database *database, const struct message *message)
{
	static unsigned char buf[MESSAGE_CODE_MAX];
	size_t n =
	    message_code_put_message(buf, sizeof(buf), database->name, message);

	if (n == 0)
		connection_leave_briefly(
		    database->keeper, "a message is too large");
	else
		(void)connection_send(database->keeper, buf, n);
}
