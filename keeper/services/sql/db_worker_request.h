/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * db_worker_request.h - the keeper's requests to its database worker, and the
 * answers: plain values of fixed size. The programs' releases may differ.
 */
#ifndef KEEPER_SERVICES_SQL_DB_WORKER_REQUEST_H
#define KEEPER_SERVICES_SQL_DB_WORKER_REQUEST_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "gauss/sessions/login_watch.h"
#include "gauss/sessions/recovery.h"
#include "gauss/sessions/replay_readers.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/sync_settings.h"
#include "gauss/survey.h"
#include "keeper/services/sql/worker_exec.h"
#include "lib/moment.h"
#include "lib/why.h"

#define DB_WORKER_NAMES_MAX 1025 /* ALTER SYSTEM takes 1024 bytes */
#define DB_WORKER_HOST_MAX  64
#define DB_WORKER_NODE_MAX  256
#define DB_WORKER_PROBE_MS  2000

#define DB_WORKER_NAMES_CLOSED SYNC_SETTINGS_NAMES_CLOSED

enum db_worker_operation {
	/* Finds the postmaster and a running build in files and /proc. The disk
	 * with the data may hang, and must not hang the keeper. */
	DB_WORKER_FIND,
	/* Observes and changes nothing. DONE also if the server does not
	 * answer: that is the result. */
	DB_WORKER_OBSERVE,
	/* Makes a standby refuse its primary: it closes the stream, follows no
	 * server from then on, also after a restart, and has replayed all it
	 * received. Its position is read only after that was proven, and is in
	 * the answer. Fails at once if the server is no standby. */
	DB_WORKER_REFUSE,
	DB_WORKER_FOLLOW,  /* follows only request->host and port */
	DB_WORKER_RELEASE, /* selects a primary by itself again */
	/*
	 * Sets synchronous_standby_names to request->names; done when an
	 * existing session shows the value.
	 *
	 * On a primary with request->prove, it then writes marks to the WAL
	 * (commit_probe.h) and reads the server's clock, for answer->mark and
	 * answer->since. That takes 0.1 s.
	 *
	 * With request->from_nothing, it first sets a value that matches no
	 * standby, and probes until the server reports that a commit waits.
	 * That takes half a second or more, at most request->probe_ms.
	 */
	DB_WORKER_NAME,
	DB_WORKER_REPAIR, /* corrects the sync_settings that need no restart */
	DB_WORKER_RENEW,  /* gives the data a new incarnation */
	DB_WORKER_RAISE_TERM,    /* gives a running primary request->term */
	DB_WORKER_STOP_WRITES,   /* default_transaction_read_only := on */
	DB_WORKER_RESUME_WRITES, /* default_transaction_read_only := off */
	DB_WORKER_READDRESS,     /* request->names: "OLD NEW", or one of them */
	/* Archives a primary's WAL from request->position on. */
	DB_WORKER_ARCHIVE,
	DB_WORKER_LIMIT_WAL, /* sets max_size_for_xlog_prune */
	DB_WORKER_DROP_SLOT, /* request->names: an unused physical slot */
	DB_WORKER_DRAIN,     /* stops new writes, counts older transactions */
	DB_WORKER_END_DRAIN,
	DB_WORKER_LIFT_CASCADE, /* makes a cascade standby an ordinary one */
	DB_WORKER_REGION_ADMIT, /* these three: operation_region.c */
	DB_WORKER_REGION_POST,
	DB_WORKER_REGION_READ,
};

struct db_worker_request {
	uint32_t id; /* set by db_worker_send() */
	enum db_worker_operation operation;
	struct moment deadline;
	/*
	 * OBSERVE: answer->since of an earlier answer, to find statements that
	 * began before it. FIND: the pid of the watched postmaster.
	 */
	int64_t since;
	char names[DB_WORKER_NAMES_MAX]; /* NAME */
	/*
	 * NAME: prove that the value is in effect. REFUSE and FOLLOW: resume a
	 * paused replay, and end the readers that block replay. OBSERVE: test a
	 * login on a standby.
	 */
	bool prove;
	bool from_nothing;             /* NAME, implies prove */
	char host[DB_WORKER_HOST_MAX]; /* FOLLOW: replconninfo's remotehost */
	bool survey;                   /* OBSERVE: with a survey */
	unsigned port;                 /* FOLLOW: its HA port */
	union {
		uint64_t term;     /* RAISE_TERM */
		uint64_t position; /* ARCHIVE */
		uint64_t limit_kb; /* LIMIT_WAL */
		int64_t probe_ms;  /* of DB_WORKER_NAME; 0: default */
		/*
		 * REGION_READ: the nonce; REGION_POST: not 0 returns the
		 * readers' nonces.
		 */
		uint64_t question;
		struct { /* REGION_ADMIT */
			bool adds_nodes, withholds, lacks_rules;
		};
	};
};

struct db_worker_observation {
	/* Start of the server in microseconds; it identifies this run. 0: the
	 * server did not answer, and only these are known: failure,
	 * incarnation, and, if the session was denied, the role from its file.
	 */
	int64_t run;
	enum session_failure failure; /* why it did not answer */
	struct server_state state;
	/* The server that a standby follows; ANYBODY just after its start. */
	enum following following;
	/*
	 * The worker has proven in this run of the server that the standby
	 * refuses its primary, and it still does, so its WAL position is final.
	 * False after a restart of the worker or the server, although the
	 * server still refuses: send DB_WORKER_REFUSE again.
	 */
	bool is_refusing;
	struct sync_settings sync_settings; /* names included */
	/* A statement began before request->since, or that was 0. */
	bool is_statement_old;
	unsigned nsenders; /* of a primary */
	struct sender senders[SENDERS_MAX];
	/*
	 * 0: the data has none, or another node's; then send DB_WORKER_RENEW.
	 */
	uint64_t incarnation;
	/* The address from which its standbys would stream; "" if unknown. */
	char ha_host[DB_WORKER_HOST_MAX];
	unsigned ha_port;
};

enum db_worker_outcome {
	DB_WORKER_DONE,
	DB_WORKER_FAILED,     /* the answer has the reason */
	DB_WORKER_UNANSWERED, /* the child died, or the deadline passed */
};

struct db_worker_answer {
	uint32_t id;
	enum db_worker_operation operation;
	enum db_worker_outcome outcome;
	struct why why; /* unless DONE; OBSERVE: why run is 0 */
	/* OBSERVE; REFUSE: observed after the refusal. */
	struct db_worker_observation seen;
	/*
	 * NAME with prove: the server's clock in microseconds when all sessions
	 * had the new value. OBSERVE: the pid of a session with an old
	 * statement, or 0.
	 */
	int64_t since;
	union {
		/*
		 * NAME with prove: the WAL position written after the reload
		 * (decide_sync_names.h)
		 */
		struct lsn mark;
		/* A standby's replay position; since 0.7.0. */
		struct lsn replayed;
	};
	/* NAME with from_nothing: a commit waited. OBSERVE: a login hangs. */
	bool probe_waited;
	bool has_resumed;     /* REFUSE, FOLLOW: a paused replay was resumed */
	uint64_t incarnation; /* DB_WORKER_RENEW */
	/* FIND: the postmaster, 0 if there is none or it has shut down.
	 * is_building: the data is being built, or is incomplete. percent -1:
	 * not known. */
	pid_t pid;
	bool is_building;
	int percent;
	struct survey survey;  /* OBSERVE, if requested */
	int64_t ntransactions; /* DRAIN: still running, older than since */
	char notice[WHY_MAX];  /* of the other region */
	/* Since 0.6.0: readers that block replay, and those that this operation
	 * has ended. */
	struct readers suspects, ended;
	char fullest[DISK_USAGE_MOUNT_MAX]; /* with the survey */
	struct survey_limits limits;        /* likewise; since 0.7.0 */
	struct unread_clients unread;       /* since 0.7.0 */
	struct login_result login;          /* OBSERVE; since 0.7.0 */
	/* OBSERVE with prove: the beginning of the last login that got a reply.
	 * Since 0.8.0. */
	struct moment logged_in_at;
};

/* Sizes in releases before 0.3.0 and before 0.5.0. */
#define DB_WORKER_ANSWER_LEAST    offsetof(struct db_worker_answer, survey)
#define DB_WORKER_ANSWER_SURVEYED offsetof(struct db_worker_answer, notice)

#endif
