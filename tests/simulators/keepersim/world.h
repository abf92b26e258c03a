/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * world.h - whole keepers in virtual time, among models of their hosts, of
 * Corosync, of openGauss and of Pacemaker.  README.md says what is modelled.
 *
 * There is one world, and its history depends only on the seed.
 */
#ifndef TESTS_SIMULATORS_KEEPERSIM_WORLD_H
#define TESTS_SIMULATORS_KEEPERSIM_WORLD_H

#include <stdbool.h>
#include <stdint.h>

#include "agents/opengauss/facts.h"
#include "keeper/keeper.h"
#include "protocol/findings.h"
#include "quorumd/quorumd.h"

#define SIM_NODES_MAX   6
#define SIM_SERVERS_MAX 12 /* with those that join or have left */
#define GATEWAY         "192.0.2.254"
#define DATABASE        "db"
#define ADDRESS         "192.0.2.100"
#define NEVER           (INT64_MAX / 2)
#define STEP_MS         20 /* of the models */
#define UNUSED          __attribute__((unused))

/* A queue in which each letter is due at its time, but not before the letters
 * in front of it. */
struct letter {
	struct letter *next;
	int64_t at;
	int kind;
	size_t size;
	_Alignas(max_align_t) unsigned char bytes[];
};

struct queue {
	struct letter *first, *last;
};

/* The descriptors of a keeper.  Most lead to a worker. */
enum port {
	FD_COROSYNC = 1,
	FD_STORE,
	FD_LINKS,
	FD_PACEMAKER,
	FD_SQL,
	FD_REGION_SQL,
	FD_POSTMASTER,
	FD_ATTRD,
	FD_CONTROLD,
	FD_CIB,
	FD_WATCHDOG,
	NPORTS
};

struct channel {
	struct queue jobs;    /* for the worker */
	struct queue answers; /* for the keeper */
	void (*ready)(void *context);
	void *context;
};

/* The WAL that one primary has written in one run. */
struct wal_run {
	unsigned id;
	uint64_t term, start;
};

struct wal {
	unsigned system; /* the system identifier */
	unsigned nruns;
	struct wal_run runs[64];
	uint64_t end;
};

struct server {
	/* On disk. */
	struct wal wal;
	uint64_t incarnation;
	unsigned data_id; /* changes with each copy */
	bool is_half_built;
	bool is_damaged;        /* every start ends with a PANIC */
	int64_t panic_ms;       /* after this much more recovery */
	bool has_panicked;      /* the last one has */
	unsigned nkept;         /* directories that were renamed */
	int64_t no_space_until; /* for another one */
	enum following following;
	struct node *followed; /* for FOLLOWING_ONE */
	char names[SYNC_SETTINGS_NAMES_MAX];

	pid_t pid; /* 0: it does not run */
	int64_t started_at, listens_at, answers_at;
	/* The next start takes longer, before or after the server listens. */
	int64_t listen_delay_ms, recovery_ms;
	enum role role;
	uint64_t term;       /* the highest that it has seen */
	enum detail problem; /* why it cannot stream, or DETAIL_UNKNOWN */
	int64_t promoted_at; /* when a promotion to next_term ends */
	uint64_t next_term;
	/* names, as sets of nodes. */
	unsigned ngroups;
	struct {
		unsigned k, nodes;
	} groups[RULE_GROUPS_MAX];
	unsigned stale; /* until the next reload, these standbys do not count */
	uint64_t acknowledged;

	struct node *source; /* of its stream */
	pid_t source_pid;
	uint64_t confirmed; /* the position that the source knows it to have */
	int64_t received_at, connects_at;
	int64_t lags_until; /* it receives nothing, though its stream is up */
	int64_t mute_until; /* it answers no query */
	bool is_idle;       /* no client writes on it */
	bool is_frozen;     /* it writes no WAL either */
	/* Until then it writes none of the WAL that it inserts. */
	int64_t stuck_until;
	bool
	    is_starved; /* of a processor, which is why it is stuck or frozen */
	/* Until slow_until, it replays only so many bytes at each step. */
	uint64_t replay_step;
	int64_t slow_until;
	uint64_t backlog; /* received, but not replayed */

	/* In the database workers. */
	pid_t refused_pid;
	char notice[WHY_MAX];
	int64_t posted_at;
	pid_t
	    posted_on; /* this server's process, or the one whose guest it is */
	uint64_t question; /* shown by the session that reads notices */
	int64_t asked_at;
	pid_t asked_on;
};

/* gs_ctl build. */
struct copy {
	enum build_progress progress;
	bool is_full, has_written;
	struct node *source; /* NULL: the first primary that it finds */
	pid_t source_pid;    /* 0: it has not connected yet */
	int64_t connects_at, advanced_at;
	unsigned kb, list_kb, total_kb; /* it writes after list_kb */

	/* Faults. */
	bool hangs;      /* the present or next copy stands still */
	bool lacks_room; /* decide_copy() refuses it */
	int64_t slow_until, fails_until;

	/* For the judge. */
	unsigned tries; /* since the server has streamed */
	int64_t fit_at, excused_at;
	bool is_ordered; /* by an administrator, who accepts the loss */
};

struct repairer_process {
	int64_t round_at, ends_at;
	bool is_woken;
};

enum action {
	ACTION_NONE,
	ACTION_START,
	ACTION_STOP,
	ACTION_PROMOTE,
	ACTION_DEMOTE,
	ACTION_MONITOR,
	ACTION_START_ADDRESS,
	ACTION_STOP_ADDRESS,
};

/* What Pacemaker knows about a node, and the agent that it runs there. */
struct resource {
	int64_t joins_at;
	bool is_leaving;
	bool is_started, is_promoted, has_address;
	/* Failures, and the action that each needs. */
	bool must_stop, must_demote, must_stop_address;
	int score, permanent_score; /* SCORE_UNSET if there is none */
	int64_t monitor_at;
	int64_t banned_until; /* after a failed start */
	struct why reason;    /* of the last monitor */
	unsigned fenced;      /* while they were still in the ring */
	unsigned unclean;     /* nodes that must be fenced */
	struct node *target;  /* of the fencing that this node carries out */
	int64_t fences_until;
	pid_t attrd_pid;
	bool lacks_controller;  /* only the keeper sees it */
	bool lacks_cib_manager; /* the same */
	bool has_failing_tools; /* crm_mon and cibadmin */

	enum action action;
	unsigned step;
	uint16_t monitor_s;
	int64_t begun_at, step_at, deadline, replied_at;
	bool has_begun;       /* the server's promotion */
	struct answer answer; /* the keeper's last one */

	/* What an action leaves behind. */
	struct memory memory;
	struct defect defect;
	struct repairer_process repairer;
};

#define SIM_LAG_BYTES 8000 /* the WAL of 2.5 s */

#define CONTROLLER_PID INT32_MAX

#define SCORE_UNSET (-2)
#define SCORE_NEVER (-1)

struct file {
	char name[FILES_NAME_MAX]; /* "": unused */
	size_t size;
	unsigned char bytes[STORE_BYTES_MAX];
};

#define FILES_MAX  12
#define TIMERS_MAX 12
#define TASKS_MAX  16

/* The descriptors of a quorum device, which are the kinds of its letters. */
enum device_port {
	DEVICE_COROSYNC = 1,
	DEVICE_KEEPER,
	DEVICE_UDP,
	DEVICE_PING,
	DEVICE_ARP,
	NDEVICE_PORTS
};

struct device_process {
	bool runs;
	int64_t starts_at, tick_at, beat_at;
	struct queue inbox;
	void (*ready[NDEVICE_PORTS])(void *context);
	/* In its workers. */
	unsigned reloads;
	bool is_connected;
	int64_t asked_at; /* 0: no question waits for the keeper */
	struct keeper_worker_question question;
	struct quorumd quorumd;
};

struct link_process {
	bool runs, is_sent;
	int64_t tick_at;
	struct queue inbox;
	struct link_report report; /* in its privileged child */
	struct link_update update;
	struct link_watch watch;
};

/* corosync.conf without its list of nodes, and the key. */
struct conf {
	uint64_t key;
	bool has_device;
	unsigned device_votes;
};

struct span {
	int64_t from, until;
};

struct troubles {
	struct span stall; /* of the data's disk */
	bool stall_mutes;  /* the server answers no query meanwhile */
	struct span logins;
	int64_t login_at; /* when the keeper's pending login began */
};

enum crash { CRASH_KEEPER, CRASH_POWER };

/* A server.  One that was removed may have the id, name and address of another.
 */
struct node {
	uint32_t id;
	unsigned bit;     /* in sets of nodes */
	unsigned cluster; /* the nodes in its corosync.conf */
	char name[8], host[16], application_name[8];
	struct ip address;

	bool is_on;
	int64_t boots_at, booted_at;
	int64_t stalled_until; /* nothing runs, except the watchdog */
	unsigned side;         /* nodes reach those on the same side */
	bool keeps_gateway;    /* otherwise only side 0 has it */
	struct {
		/* The node is behind the second device of a split gateway. */
		bool is_apart;
		int64_t pauses_until;
		uint8_t mac; /* the last byte of the address that it sees */
	} gateway;
	/* A filter at its replication port, in scripted histories. */
	bool closes_port, loses_long;
	/* Its probes of replication ports fail, but its stream stays open. */
	bool fails_probes;
	bool has_address;
	struct file disk[FILES_MAX], run[FILES_MAX];
	int64_t disk_hangs_until, disk_fails_until;
	struct {
		bool is_running, is_stored;
		unsigned timeout_s;
		int64_t resets_at;
	} watchdog;
	/* On its disk: the regions' key, DATABASE.signed, and replconninfo. */
	bool lacks_region_key, has_region_mark, has_other_region;
	uint8_t preferences; /* from the resource's parameters */
	/* The results of tasks. */
	struct region_key region_key;
	enum thread_activity activity;
	struct snapshot snapshot;

	/* The keeper's process. */
	bool keeper_runs;
	int64_t keeper_starts_at, hangs_until;
	int64_t
	    finds_server_at; /* a search for the postmaster lasts until then */
	int64_t slow_refusal_ms; /* is added to each refusal */
	/* It crashes before this many further effects; 0: it does not. */
	unsigned crashes_in;
	enum crash crash;
	int64_t wakes_at;
	struct channel channels[NPORTS];
	struct {
		struct loop_timer *timer;
		int64_t at;
	} timers[TIMERS_MAX];
	struct task {
		struct background_task *task; /* NULL: unused */
		int64_t at;
		bool is_orphan, has_ended, is_done;
	} tasks[TASKS_MAX];

	/* Corosync. */
	struct conf conf;
	unsigned reloads, posted_nodes;
	unsigned blocked; /* by the packet filter */
	unsigned linked;  /* the nodes with which it can form a ring */
	bool is_quorate, has_seen_all;
	bool is_registered; /* the quorum device */
	bool has_vote;
	uint64_t voted_term;  /* on its disk when it last had the vote */
	int64_t vote_ends_at; /* 0: the device counts as dead */
	bool is_syncing, awaits_vote;
	int64_t ring_at;
	struct ring ring;
	unsigned ring_nodes, expected_votes;
	unsigned lacks; /* the members that it does not reach */
	int64_t lacks_since, regroups_at, tally_at;
	struct queue outbox;
	/* Counts the keeper's connections; the one that is in the group. */
	unsigned connection, joined;
	bool is_connected;

	struct link_process links;
	struct device_process device;

	struct server server;
	struct troubles troubles;
	struct copy copy;
	struct resource resource;

	bool has_successor; /* at its address, so that it must stay off */
	/* The parameters that it had when it left the cluster. */
	unsigned sync_standbys, sync_least;

	/* For loss.c: the order and the grant. */
	int64_t forced_until;
	uint64_t granted_term;
	bool is_forced, has_stated_loss;
	struct loss stated_loss;

	/* For the judge. */
	bool was_single; /* the only node of its list */
	bool has_void_records, was_in_lost_majority;
	int64_t unheard_at; /* when it last could hear no member */
	int64_t supported_at, responds_since, excused_until;
	int64_t delay_ms; /* by which its actions have delayed this failover */
	/* For how long this keeper could have known that a result is missing.
	 */
	struct missing {
		uint64_t term; /* of the last primary */
		struct missing_result {
			int64_t ms;
		} commits, successor, stream[SIM_SERVERS_MAX];
	} missing;

	struct keeper keeper;
};

struct sim_config {
	unsigned nnodes;
	bool has_regions; /* half of the nodes are a second region */
	bool has_watchdog, has_fencing;
	bool ignores_quorum;   /* Pacemaker acts in a minority, too */
	bool has_arbiter;      /* the quorum device is a third host on side 0 */
	bool has_device;       /* which a pair has in any case */
	bool declares_gateway; /* to be a single device */
	bool lacks_relay;      /* at first */
	uint32_t max_lag_bytes;
	unsigned tolerance_s;
	unsigned sync_standbys, sync_least;
	unsigned promote_s; /* the time that the agent allows */
	unsigned revive_s;  /* on_primary_failure=restart */
	/* The parameters, and each node's attribute; NULL without zones. */
	const char *zones, *sync_zones;
	const char *const *node_zones;
};

struct commit {
	unsigned run; /* 0: there is none */
	uint64_t term, end;
	int64_t at;
};

struct world {
	uint64_t seed, chance;
	struct sim_config config;
	int64_t now;
	bool is_traced;
	bool is_in_maintenance; /* only the keepers see it */
	/* Cluster properties, in the form of struct snapshot_cib. */
	char properties[1024];
	unsigned unscheduled; /* nodes on which Pacemaker's scheduler rests */
	pid_t last_pid;
	unsigned last_run;
	bool knows_regions;       /* the resources have the parameter */
	int64_t links_lost_until; /* direct messages are lost */
	int64_t gateway_lost_until;
	bool lacks_relay;
	int64_t relayed_at; /* when the gateway last stopped relaying */
	/* The gateway has split in a way that no node can measure. */
	bool has_split_unseen;
	bool has_lost_disk; /* in a cluster whose gateway has a vote */
	int64_t healed_at;
	unsigned nservers;
	unsigned members;       /* the servers that are nodes now */
	bool disturbs_commands; /* faults come between their steps */
	unsigned stopped; /* those that have left their ring in good order */

	/* The judge's. */
	const char *violation;
	int64_t violated_at, disturbed_at;
	unsigned ncommits;
	struct commit last_commit;
	struct commit given_up; /* the last one before a takeover */
	unsigned taking_over;   /* the region in which one was ordered */
	unsigned disowned;    /* a region that still commits after a takeover */
	struct node *healthy; /* a primary that must not be stopped */
	unsigned no_better; /* they shared the last demoted primary's trouble */
	unsigned npromotions;
	struct {
		const struct node *node;
		uint64_t term;
	} promotions[256];

	struct node nodes[SIM_SERVERS_MAX];
};

extern struct world world;
/* The node whose keeper or quorum device is running just now. */
extern struct node *here;

/* NOLINTBEGIN(bugprone-macro-parentheses) */
#define EACH_NODE(one)                                                         \
	for (struct node *one = world.nodes;                                   \
	     one < world.nodes + world.nservers; one++)
#define EACH_IN(one, set)                                                      \
	for (struct node *one = world_first_in(set); one != NULL;              \
	     one = world_first_in((set) & -(2 * one->bit)))
/* NOLINTEND(bugprone-macro-parentheses) */

/* Returns the first node of the set, or NULL. */
static inline struct node *
world_first_in(unsigned set)
{
	set &= (1U << world.nservers) - 1;
	return set == 0 ? NULL : &world.nodes[__builtin_ctz(set)];
}

static inline bool
world_has_member(const struct node *node)
{
	return (world.members & node->bit) != 0;
}

/* world.c: time, chance and the log. */

/* Three nodes, as gaussha create makes them. */
struct sim_config world_usual_config(void);
/* Likewise, two nodes with a quorum device. */
struct sim_config world_pair_config(void);
/* The same, with a gateway that is declared to be a single device. */
struct sim_config world_declared_config(void);
/* All nodes boot, with copies of one database in each region. */
void world_begin(const struct sim_config *config, uint64_t seed);
/* Returns a new server, which is off and has neither data nor a cluster. */
struct node *world_add_server(void);
/* The set must not be empty. */
struct node *world_any_in(unsigned set);
void world_pass(int64_t ms);
/* Returns false after ms, or at a violation. */
bool world_await(bool (*holds)(void), int64_t ms);
int64_t world_between(int64_t least, int64_t most);
bool world_one_in(unsigned n);
void world_trace(const struct node *node, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* From now on, counts the lines of the keepers' logs that contain this text. */
void world_watch_log(const char *text);
/* Likewise, and the first such keeper crashes before its next effect. */
void world_crash_at_log(const char *text);
unsigned world_logged(void);
/* Returns NULL if no line has contained the text. */
struct node *world_first_logger(void);

struct letter *queue_add(
    struct queue *queue, int64_t at, int kind, const void *bytes, size_t size);
/* Returns the first letter if it is due.  The caller frees it. */
struct letter *queue_take(struct queue *queue);
void queue_clear(struct queue *queue);

/* node.c: a host, and the process of its keeper. */

void node_power_off(struct node *node, int64_t for_ms);
void node_boot_in(struct node *node, int64_t ms);
void node_kill_keeper(struct node *node, int64_t for_ms);
/* As systemctl restart. */
void node_restart_keeper(struct node *node, int64_t for_ms);
bool node_runs(const struct node *node);
bool node_keeper_responds(const struct node *node);
bool node_reaches(const struct node *from, const struct node *to);
/* Prefers a member. */
struct node *node_named(const char *name_or_host);
/* Returns false if the keeper has not answered.  node_reply() is the text. */
bool node_request(struct node *node, const struct request *request,
    struct answer *ret_answer);
const char *node_reply(void);
void node_answer(
    struct node *node, enum port port, const void *bytes, size_t size);
void node_order(struct node *node, enum port port, int64_t in_ms,
    const void *bytes, size_t size);
/* For the functions of the boundary.  node_effect() may not return, because the
 * keeper crashes there. */
void node_effect(void);
enum worker_result node_receive(enum port port, void *ret_bytes, size_t size);
void node_close(struct node *node, enum port port);
void node_reboot(void) __attribute__((noreturn));
/* Returns false if the keeper has crashed meanwhile. */
bool node_run(
    struct node *node, void (*function)(void *context), void *context);
/* Returns true if the time has come.  Otherwise the node wakes up then. */
bool node_is_due(struct node *node, int64_t at);
void node_wake(struct node *node, int64_t at);
void node_advance(struct node *node);

/* host.c: files, the watchdog, addresses and background tasks. */

extern const struct keeper_io host_io;
void host_boot(struct node *node);
void host_leave_note(struct node *node, const struct monitor_note *note);
void host_erase_disk(struct node *node);
void host_write(struct node *node, const void *job);
/* Returns whether it has succeeded.  An orphan has outlived its keeper. */
bool host_do_task(
    struct node *node, const struct background_task *task, bool is_orphan);
bool host_is_fenced(const struct node *node);
void host_revoke_registration(struct node *node);
/* Returns the term in the record on the node's disk. */
uint64_t host_stored_term(const struct node *node);

/* corosync.c: rings, the process group and votes. */

void corosync_boot(struct node *node);
void corosync_disconnect(struct node *node);
void corosync_step(void);
/* Delivers what is due, and returns when more is. */
int64_t corosync_deliver(void);
/* False while its ring lacks a member. */
bool corosync_delivers(const struct node *node);
struct lease_times corosync_lease_times(const struct node *node);
void corosync_read_config(const struct node *node, struct config *ret_config);
/* Must be called when a configuration or a packet filter has changed. */
void corosync_relink(void);
void corosync_reload(
    struct node *node, const struct conf *conf, unsigned nodes);
/* True if the node's corosync.conf has the other's address. */
bool corosync_lists(const struct node *node, const struct node *other);
void corosync_vote(struct node *node, struct ring ring, bool cast);

/* network.c: packets beside Corosync, and the gateway. */

/* The nodes of the set reach neither the others nor their gateway any more, but
 * a second device with its address.  That answers after pause_ms. */
void network_split_gateway(unsigned nodes, int64_t pause_ms, bool has_new_mac);
void network_set_relay(bool relays);
/* Must be called when nodes have lost their direct path. */
void network_note_cut(void);
void network_reconnect(void);

/* Calls the function, which can read the letter once, and frees the letter. */
void network_deliver(
    struct letter *letter, void (*ready)(void *context), void *context);
enum worker_result network_read(void *ret_bytes, size_t size);

/* links.c and device.c: the processes that use these packets. */

void links_end(struct node *node);
void links_advance(struct node *node);
void device_kill(struct node *node, int64_t for_ms);
void device_on_ring(struct node *node);
void device_advance(struct node *node);

/* server.c: openGauss, and its clients. */

bool server_is_mute(const struct node *node);
void server_create(struct node *node);
void server_erase(struct node *node);
void server_launch(struct node *node, enum role role);
/* Its standbys first get all its WAL. */
void server_shut_down(struct node *node);
void server_kill(struct node *node);
void server_promote(struct node *node, uint64_t term);
void server_set_names(struct node *node, const char *names);
bool server_answers(const struct node *node);
bool server_is_primary(const struct node *node);
/* True if each has the other in its replconninfo. */
bool server_are_peers(const struct node *one, const struct node *other);
bool server_has(const struct node *node, unsigned run, uint64_t end);
uint64_t server_replayed(const struct node *node);
void server_step(struct node *node);

/* copy.c: gs_ctl build. */

void copy_begin(struct node *node, struct node *source, bool is_full);
bool copy_runs(const struct node *node);
void copy_kill(struct node *node);
void copy_step(struct node *node);

/* sql.c: the database workers. */

void sql_read_state(const struct node *node, struct server_state *ret_state);
/* Returns why a running server does not answer. */
enum session_failure sql_failure(const struct node *node);
void sql_work(
    struct node *node, enum port port, const struct db_worker_request *request);

/* troubles.c: stalled disks, hanging logins, and S10. */

void troubles_cause(void);
bool troubles_are_over(void);
bool troubles_stall(const struct node *node);
bool troubles_block_logins(const struct node *node);
enum thread_activity troubles_thread_activity(const struct node *node);
/* As a monitor does, at its end. */
void troubles_probe_disk(struct node *node, struct agent_facts *facts);
void troubles_observe_logins(struct node *node,
    const struct db_worker_request *request, struct db_worker_answer *answer);
void troubles_on_demotion(const struct node *node);
void troubles_on_promotion(const struct node *node);

/* actions.c, repairer.c and pacemaker.c. */

void actions_begin(struct node *node, enum action action);
void actions_step(struct node *node);
void repair_advance(struct node *node);
void pacemaker_boot(struct node *node);
void pacemaker_on_ring(struct node *node);
void pacemaker_on_result(struct node *node, enum action action, bool ok);
void pacemaker_work(
    struct node *node, const struct pacemaker_worker_message *message);
void pacemaker_begin_fencing(struct node *node, struct node *target);
void pacemaker_crash_attrd(struct node *node);
/* Fills in node->snapshot. */
void pacemaker_read_snapshot(struct node *node);
/* Tells these nodes' keepers that the configuration has changed. */
void pacemaker_announce_change(unsigned nodes);
void pacemaker_step(void);

/* judge.c: the invariants S1 to S8 of doc/developers/safety.md. */

void judge_violation(const char *violation);
void judge_commit(const struct node *node, uint64_t end);
void judge_grant(const struct node *node, uint64_t term);
void judge_promotion(const struct node *node);
void judge_overwrite(const struct node *node, const struct node *source);
/* The scheduler has chosen this node, or NULL, as the primary of these members.
 */
void judge_choice(const struct node *chosen, unsigned members);
void judge_stop(const struct node *node);
void judge_fencing(const struct node *node, const struct node *target);
/* For a vote that may end before the next step. */
void judge_note_support(struct node *node);
void judge_step(void);
/* Returns the server that runs as a primary with the highest term, or NULL. */
struct node *judge_primary(void);
/* All is as it is without faults. */
bool judge_is_whole(void);
/* A node that has returned becomes an elector again only after some seconds. */
bool judge_all_are_electors(void);

/* judge_findings.c: F1 and F2. */

/* After so much time, a whole cluster has no finding. */
#define JUDGE_CALM_MS 5000

void judge_findings(void);
/* Returns that keeper's first finding with this id until the next call, or
 * NULL.
 */
const struct finding *judge_finding(struct node *keeper, enum finding_id id);

/* loss.c: the commits that a promotion may lose. */

/* Orders a forced promotion.  Returns false if that is refused. */
bool loss_force(struct node *node);
void loss_on_commit(void);
void loss_on_grant(struct node *node);
void loss_on_promotion(const struct node *node);
void loss_on_result(struct node *node, bool ok);

/* faults.c: faults, commands and random histories. */

/* world_begin(), until the cluster is whole. */
bool faults_set_up(const struct sim_config *config, uint64_t seed);
void faults_run(int64_t ms);
void faults_heal(void);
void faults_help(void);
/* With the help of an administrator.  A failure violates S8. */
bool faults_await_whole(void);
bool faults_order_rebuild(struct node *node);
/* The server crashes, and does not start with this data again. */
/* gaussha quorum confirm --off, which may be refused. */
void faults_confirm_off(struct node *node, const struct node *lost);
void faults_damage(struct node *node);
bool faults_order_region(struct node *node, enum request_region action);
/* Sends a request about the database, as a command would. */
bool faults_command(
    struct node *node, struct request *request, struct answer *ret_answer);

enum history_kind {
	HISTORY_FAULTS,
	HISTORY_HARMLESS,
	HISTORY_REGIONS,
	HISTORY_CHANGES
};

enum history_kind faults_kind(uint64_t seed);
/* Returns the violation, or NULL. */
const char *faults_run_history(uint64_t seed);

/* The simulator's side of the keeper's boundary. */
#define SIMULATED(function) __typeof__(function) sim_##function;
KEEPER_IO(SIMULATED)

/* Defines what the linker calls in the place of a function in system.flags. */
#define REPLACE(type, name, parameters)                                        \
	__typeof__(name) __wrap_##name;                                        \
	type __wrap_##name parameters

#endif
