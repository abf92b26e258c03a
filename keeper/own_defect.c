/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/own_defect.h"

#include "gauss/files/defect_file.h"
#include "keeper/database.h"
#include "lib/log.h"
#include "lib/own_directory.h"

/* A start may fail before the agent can register the database. */
#define READ_MS 2000
/* The quorum device reports within this time after either daemon has
 * started. */
#define DEVICE_MS 4000

static bool
lacks_device(struct database *database, struct moment now)
{
	bool is_silent = database->view.verdict.is_gateway &&
			 database->callbacks->reach(now).ngateways == 0;

	return moment_lasted_ms(&database->own_defect.silent_since, is_silent,
		   now) >= DEVICE_MS;
}

static void
log_defect(const struct database *database, const struct defect *defect)
{
	struct why why;

	if (defect->kind == DEFECT_NONE) {
		log_info("%s: this node has no known defect any more",
		    database->name);
		return;
	}
	decide_defect_why(defect, "this node", &why);
	log_warning("%s: %s", database->name, why.text);
}

void
own_defect_read(struct database *database, struct moment now)
{
	struct own_defect *own = &database->own_defect;
	struct defect_file file;

	defect_file_read(OWN_DIRECTORY_RUN, database->name, &file);
	/* No monitor examines a database that is stopped. */
	if (!database->is_registered && file.worst.kind != DEFECT_FAILED)
		file.worst = (struct defect){ DEFECT_NONE, "" };
	if (lacks_device(database, now))
		decide_defect_add(&file.worst, DEFECT_DEVICE,
		    "its quorum device (gaussha-quorumd) does not run");
	if (file.worst.kind != own->defect.kind) {
		log_defect(database, &file.worst);
		own->since = now;
		own->had_it_as_standby = false;
	}
	own->defect = file.worst;
	own->read_at = now;
}

void
own_defect_review(struct database *database, struct moment now)
{
	struct own_defect *own = &database->own_defect;

	if (moment_between_ms(own->read_at, now) >= READ_MS)
		own_defect_read(database, now);
	own->had_it_as_standby |= database->own.role == ROLE_STANDBY;
}
