/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/nodes/identity.h"

#include <string.h>

#include "gauss/markers/last_run.h"
#include "keeper/keeper.h"
#include "keeper/services/store/disk_queue.h"
#include "keeper/services/store/store.h"
#include "lib/log.h"
#include "lib/text.h"
#include "protocol/files.h"
#include "protocol/messages.h"

/*
 * For this long after it was last in a majority that had a primary, a node
 * tells new members of the group that its cluster is serving. It cannot use its
 * present state for that, because the keepers' majority (the view) has already
 * ended when a new group forms.
 */
#define SERVED_MS 60000

/* The files. */

static bool
set_aside(struct keeper *keeper, const char *file)
{
	return keeper->io->store_keep_as_former(
	    keeper->state_directory, file, &keeper->identity.failure);
}

/*
 * Renames the file with the database's watermark, the WAL position up to which
 * this node has acknowledged commits, unless the watermark names the cluster
 * of keepers that granted its term. No other cluster can misread such a
 * watermark, and it still describes the data directory.
 */
static bool
set_watermark_aside(struct keeper *keeper, const char *database)
{
	char file[FILES_NAME_MAX];
	struct watermark mark;
	struct why why;

	if (keeper->io->store_load(keeper->state_directory, STORED_WATERMARK,
		database, &mark, &why) == STORE_FOUND &&
	    mark.cluster != 0)
		return true;
	files_name(STORED_WATERMARK, database, file);
	return set_aside(keeper, file);
}

/*
 * Renames all files of the database. Those of gauss/markers/last_run.h would
 * give a new data directory the former cluster's peers and clients. The record
 * is renamed last, because a repeated attempt finds the database by its record.
 */
static bool
set_database_aside(struct keeper *keeper, const char *database)
{
	static const char *const suffixes[] = { STATE_SUFFIX_LAST_RUN,
		LAST_RUN_COPIES, STATE_SUFFIX_PARAMS, STATE_SUFFIX_SIGNED };
	char file[FILES_NAME_MAX], record[FILES_NAME_MAX];

	files_name(STORED_RECORD, database, record);
	log_warning("%s: the record here is void, and is kept as %s.former",
	    database, record);
	for (size_t i = 0; i < sizeof(suffixes) / sizeof(suffixes[0]); i++) {
		TEXT_FORMAT(file, "%.63s.%.15s", database, suffixes[i]);
		if (!set_aside(keeper, file))
			return false;
	}
	return set_watermark_aside(keeper, database) &&
	       set_aside(keeper, files_name(STORED_HISTORY, database, file)) &&
	       set_aside(keeper, files_name(STORED_EXPORTED, database, file)) &&
	       set_aside(keeper, record);
}

static bool
set_all_aside(struct keeper *keeper)
{
	char names[DATABASES_MAX][WIRE_NAME_MAX];
	unsigned n = keeper->io->store_list(
	    keeper->state_directory, names, DATABASES_MAX);

	for (unsigned i = 0; i < n; i++)
		if (!set_database_aside(keeper, names[i]))
			return false;
	return set_aside(keeper, STATE_FILE_FENCINGS) &&
	       set_aside(keeper, STATE_FILE_ROSTER) &&
	       keeper->io->left_out_save(
		   keeper->state_directory, 0, 0, &keeper->identity.failure) &&
	       set_aside(keeper, STATE_FILE_VOID);
}

static void
begin_installation(struct keeper *keeper)
{
	struct roster *roster = &keeper->identity.roster;
	char name[1][WIRE_NAME_MAX];

	memset(roster, 0, sizeof(*roster));
	if (keeper->io->getrandom(&roster->installation,
		sizeof(roster->installation), GRND_NONBLOCK) < 0 ||
	    roster->installation == 0)
		roster->installation =
		    (uint32_t)keeper->io->host_clock_us() | 1;
	roster->is_inherited =
	    keeper->io->store_list(keeper->state_directory, name, 1) > 0;
}

void
identity_start(struct keeper *keeper)
{
	static unsigned char buf[STORE_BYTES_MAX];
	struct identity *identity = &keeper->identity;
	const char *directory = keeper->state_directory;
	enum store_found found;
	struct why why;
	size_t n = 0;

	if (keeper->io->store_read(directory, STATE_FILE_VOID, buf, &n, &why) ==
	    STORE_FOUND)
		identity->is_void = !set_all_aside(keeper);
	if (identity->is_void)
		log_error("%s", identity->failure.text);
	found = keeper->io->store_load(
	    directory, STORED_ROSTER, NULL, &identity->roster, &why);
	if (found == STORE_FOUND)
		return;
	if (found != STORE_NONE)
		log_warning("%s/" STATE_FILE_ROSTER
			    " is damaged: the other nodes will replace it",
		    directory);
	begin_installation(keeper);
}

/*
 * Only writes a marker file and ends the keeper. The next keeper renames the
 * records, because this one may still have a write pending.
 */
void
identity_renew(struct keeper *keeper, const char *reason)
{
	struct identity *identity = &keeper->identity;
	int error;

	if (identity->is_void)
		return;
	identity->is_void = true;
	connection_leave_briefly(keeper, reason);
	error = keeper->io->own_file_replace(
	    keeper->state_directory, STATE_FILE_VOID, reason, strlen(reason));
	if (error == 0) {
		keeper->io->loop_end();
		return;
	}
	why_set(&identity->failure,
	    "%s/" STATE_FILE_VOID " cannot be written: %s",
	    keeper->state_directory, strerror(-error));
	log_error("%s", identity->failure.text);
}

static void
save_roster(struct keeper *keeper, struct moment now)
{
	struct identity *identity = &keeper->identity;

	if (!identity->is_unsaved || identity->is_writing ||
	    moment_left_ms(identity->write_at, now) > 0)
		return;
	identity->is_writing = store_queue(
	    keeper, IDENTITY_TAG, STORED_ROSTER, NULL, &identity->roster);
	identity->is_unsaved = !identity->is_writing;
}

void
identity_on_written(struct keeper *keeper, bool ok)
{
	struct identity *identity = &keeper->identity;

	identity->is_writing = false;
	if (ok)
		return;
	identity->is_unsaved = true;
	identity->write_at =
	    moment_after(keeper_now(keeper), DISK_QUEUE_AGAIN_MS);
}

/*
 * These functions keep the roster, this node's list of the identities of the
 * cluster's nodes, up to date when nodes are added or removed.
 */

static void
follow_nodelist(struct keeper *keeper)
{
	const struct corosync_worker_nodes *nodes = &keeper->connection.nodes;
	struct identity *identity = &keeper->identity;
	struct partition_group listed = { .nnodes = 0 };

	/*
	 * Until Corosync has first reported the quorum, the list of nodes is
	 * still that of the previous connection to Corosync.
	 */
	if (keeper->connection.verdict.nvoters == 0)
		return;
	for (unsigned i = 0; i < nodes->nnodes && i < PARTITION_NODES_MAX;
	     i++) {
		uint32_t node = nodes->nodes[i].node;

		identity->is_unsaved |= roster_list(&identity->roster, node,
		    identity->listed.nnodes > 0 &&
			!decide_view_has(&identity->listed, node));
		listed.nodes[listed.nnodes++] = node;
	}
	identity->listed = listed;
}

static void
follow_view(struct keeper *keeper, struct moment now)
{
	struct identity *identity = &keeper->identity;
	struct roster_view view = { .nlisted = identity->listed.nnodes,
		.nmembers = identity->nmembers };
	bool is_active = false;

	DATABASES_EACH (database, keeper) {
		if (!view_is_active(&database->view))
			continue;
		is_active = true;
		if (database->has_primary)
			identity->served_at = now;
	}
	if (!is_active || view.nlisted == 0)
		return;
	memcpy(view.listed, identity->listed.nodes, sizeof(view.listed));
	for (unsigned i = 0; i < view.nmembers; i++)
		view.members[i] = &identity->members[i].roster;
	view.now_s = keeper_clock_s(keeper);
	identity->is_unsaved |= roster_update(&identity->roster, &view);
}

void
identity_tick(struct keeper *keeper, struct moment now)
{
	if (keeper->identity.is_void)
		return;
	if (keeper->identity.nmembers > 0) {
		follow_nodelist(keeper);
		follow_view(keeper, now);
	}
	save_roster(keeper, now);
}

/*
 * These functions exchange introductions, the messages that say which cluster a
 * node belongs to, with the members of the group.
 */

/* Returns nmembers if the node is no member. */
static unsigned
index_of(const struct identity *identity, uint32_t node)
{
	unsigned i = 0;

	while (
	    i < identity->nmembers && identity->members[i].roster.node != node)
		i++;
	return i;
}

static enum roster_meeting
meeting_with(const struct identity *identity, uint32_t node)
{
	unsigned i = index_of(identity, node);

	return i < identity->nmembers ? identity->members[i].meeting
				      : ROSTER_AGREE;
}

/*
 * Replaces the list of members. Keeps the result of checking which cluster each
 * member belongs to until that member introduces itself again, because messages
 * that it sent to the former group may still be delivered.
 */
static void
set_members(struct identity *identity, const struct partition_group *group)
{
	enum roster_meeting meetings[PARTITION_NODES_MAX];

	for (unsigned i = 0; i < group->nnodes; i++)
		meetings[i] = meeting_with(identity, group->nodes[i]);
	for (unsigned i = 0; i < group->nnodes; i++)
		identity->members[i] =
		    (struct identity_member){ .roster.node = group->nodes[i],
			    .meeting = meetings[i] };
	identity->nmembers = group->nnodes;
}

void
identity_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now)
{
	struct identity *identity = &keeper->identity;

	set_members(identity, group);
	if (group->nnodes == 0) {
		/* Forget the former cluster, because Corosync may be restarted
		 * with the configuration of another one. */
		identity->listed.nnodes = 0;
		identity->served_at = MOMENT_UNSET;
		return;
	}
	if (decide_roster_is_copy(&identity->roster, self)) {
		identity_renew(keeper,
		    "the records here were made by a node with another id");
		return;
	}
	identity->is_unsaved |= identity->roster.node != self;
	identity->roster.node = self;
	follow_nodelist(keeper);
	save_roster(keeper, now);
	identity->sent = (struct introduction){ identity->roster,
		moment_is_recent(identity->served_at, SERVED_MS, now) };
	(void)CONNECTION_SEND(keeper, PACKET_INTRODUCTION, &identity->sent);
}

bool
identity_on_packet(
    struct keeper *keeper, uint32_t sender, const struct wire_packet *packet)
{
	struct identity *identity = &keeper->identity;
	unsigned i = index_of(identity, sender);
	struct introduction other;
	enum roster_meeting meeting;

	if (!MESSAGE_GET(packet, PACKET_INTRODUCTION, &other))
		return false;
	if (i == identity->nmembers || other.roster.node != sender)
		return true;
	meeting = sender == identity->roster.node
		      ? ROSTER_AGREE
		      : decide_roster_meeting(&identity->sent, &other);
	identity->members[i] =
	    (struct identity_member){ other.roster, meeting };
	if (meeting == ROSTER_OWN_VOID)
		identity_renew(keeper,
		    "the records here are from another cluster or an earlier membership");
	else if (meeting != ROSTER_AGREE)
		log_warning(
		    "the records of %s are from another cluster or an earlier membership, and are ignored",
		    connection_name_of(keeper, sender));
	return true;
}

bool
identity_ignores(const struct keeper *keeper, uint32_t node)
{
	return meeting_with(&keeper->identity, node) != ROSTER_AGREE;
}

void
identity_fill_status(const struct keeper *keeper, struct qdevice *status)
{
	const struct roster *roster = &keeper->identity.roster;

	status->installation = roster->installation;
	for (unsigned i = 0; i < status->nechoes; i++)
		status->echoes[i].installation =
		    roster_seat_of(roster, status->echoes[i].node).installation;
}

bool
identity_problem(const struct keeper *keeper, struct why *ret_sentence,
    struct why *ret_remedy)
{
	const struct identity *identity = &keeper->identity;

	if (identity->failure.text[0] != '\0') {
		why_set(ret_sentence,
		    "this node's records are void, but cannot be set aside: %.400s",
		    identity->failure.text);
		why_set(ret_remedy,
		    "repair the disk, then run systemctl restart gausshad");
		return true;
	}
	for (unsigned i = 0; i < identity->nmembers; i++) {
		if (identity->members[i].meeting != ROSTER_UNDECIDED)
			continue;
		why_set(ret_sentence,
		    "%.64s and this node have the records of different clusters",
		    connection_name_of(
			keeper, identity->members[i].roster.node));
		why_set(ret_remedy,
		    "gaussha prepare   # on both nodes; it changes only the one with the foreign records");
		return true;
	}
	return false;
}
