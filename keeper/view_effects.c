/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/view_effects.h"

#include "keeper/database_manager.h"
#include "keeper/record/store.h"
#include "lib/log.h"

static void
send_message(struct database *database, const struct message *message)
{
	static unsigned char buf[MESSAGE_CODE_MAX];
	size_t n =
	    message_code_put_message(buf, sizeof(buf), database->name, message);

	if (n == 0)
		database->callbacks->leave("a message is too large");
	else
		(void)database->callbacks->send(buf, n);
}

static void
write_stored_state(struct database *database, struct moment now)
{
	static unsigned char buf[STORE_BYTES_MAX];
	struct view_effects effects;
	char file[STORE_NAME_MAX];
	size_t n = store_put_ledger(
	    buf, sizeof(buf), database->name, &database->view.writing);

	store_record_file(database->name, file);
	database->manager->writing_since = now;
	if (n > 0 && database->manager->nabandoned == 0 &&
	    database->callbacks->write(
		database->tag | DATABASE_TAG_LEDGER, file, buf, n))
		return;
	if (database->manager->nabandoned == 0)
		log_error("%s: the record cannot be given to the disk",
		    database->name);
	view_on_written(&database->view, false, &effects);
	view_effects_carry_out(database, &effects, now);
}

/* Reports the result of an update only to the part that requested it, and all
 * other effects to both: promotion_run.h and syncrep.h. */
static void
dispatch_effect(
    struct database *database, enum view_effect effect, struct moment now)
{
	bool is_update = effect == VIEW_UPDATE_DONE ||
			 effect == VIEW_UPDATE_REFUSED ||
			 effect == VIEW_UPDATE_UNKNOWN;
	enum database_requester requester = database->manager->requester;

	if (is_update)
		database->manager->requester = DATABASE_NOBODY;
	if (!is_update || requester == DATABASE_PROMOTION)
		promotion_run_on_effect(database, effect, now);
	if (!is_update || requester == DATABASE_SYNCREP)
		syncrep_on_effect(database, effect, now);
}

static void
log_effect(const struct database *database, enum view_effect effect)
{
	const struct record *record = view_last_record(&database->view);

	if (effect == VIEW_BEGINS)
		log_info("%s: view %llu of %u keepers is active",
		    database->name, (unsigned long long)record->view,
		    record->nmembers);
	else if (effect == VIEW_ENDS)
		log_info(
		    "%s: view %llu has ended: nothing is decided until the next",
		    database->name, (unsigned long long)record->view);
}

/* The parts may request another update, which has its own effects. So they are
 * notified after all present effects were carried out, one after the other. */
static void
queue_effect(struct database *database, enum view_effect effect)
{
	if (database->manager->ntold < DATABASE_MANAGER_TOLD_MAX)
		database->manager->told[database->manager->ntold++] = effect;
	else
		log_error("%s: too many effects at once", database->name);
}

static void
notify_parts(struct database *database, struct moment now)
{
	if (database->manager->is_telling)
		return;
	database->manager->is_telling = true;
	for (unsigned i = 0; i < database->manager->ntold; i++) {
		log_effect(database, database->manager->told[i]);
		dispatch_effect(database, database->manager->told[i], now);
	}
	database->manager->ntold = 0;
	database->manager->is_telling = false;
}

void
view_effects_carry_out(struct database *database,
    const struct view_effects *effects, struct moment now)
{
	for (unsigned i = 0; i < effects->n; i++)
		switch (effects->effects[i]) {
		case VIEW_WRITE:
			write_stored_state(database, now);
			break;
		case VIEW_SEND:
			send_message(database, &effects->message);
			break;
		case VIEW_LEAVE:
			database->callbacks->leave(
			    database->view.disk_fails
				? "the record cannot be written here"
				: "the record can be written here again");
			break;
		case VIEW_BEGINS:
		case VIEW_ENDS:
		case VIEW_CHANGED:
		case VIEW_UPDATE_DONE:
		case VIEW_UPDATE_REFUSED:
		case VIEW_UPDATE_UNKNOWN:
			queue_effect(database, effects->effects[i]);
			break;
		}
	notify_parts(database, now);
}

void
view_effects_request(struct database *database,
    enum database_requester requester, const struct record *next)
{
	struct view_effects effects;
	struct moment now = moment_now();

	/* Only one request can be pending. */
	if (database->manager->requester != DATABASE_NOBODY) {
		if (requester == DATABASE_PROMOTION)
			promotion_run_on_effect(
			    database, VIEW_UPDATE_REFUSED, now);
		else if (requester == DATABASE_SYNCREP)
			syncrep_on_effect(database, VIEW_UPDATE_REFUSED, now);
		return;
	}
	database->manager->requester = requester;
	view_request(&database->view, next, &effects);
	view_effects_carry_out(database, &effects, now);
}
