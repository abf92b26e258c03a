/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/api/client.h"

#include <errno.h>
#include <malloc.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/uio.h>
#include <unistd.h>

#include <qb/qbipcc.h>

#include "keeper/api/keeper_socket.h"
#include "lib/log.h"
#include "lib/socket_holder.h"

struct frame {
	struct qb_ipc_request_header header;
	struct request request;
};

/* One request, and the result of its thread. */
struct talk {
	struct frame frame;
	size_t ntext; /* room for the text behind the answer */
	pthread_t thread;
	struct moment until;
	int over;  /* an eventfd: the thread no longer uses this struct */
	int error; /* errno; 0: there is an answer */
	bool is_connected;
	struct socket_holder impostor; /* uid 0: none */
	struct qb_ipc_response_header header;
	struct answer answer;
	char text[];
};

/* The thread of a request that timed out. There is at most one. */
static struct talk *hanging;

/* Returns false, with talk->error set, if no trusted process listens. */
static bool
find_keeper(struct talk *talk, char name[KEEPER_SOCKET_NAME_MAX],
    struct socket_holder *ret_keeper)
{
	if (keeper_socket_read_second(name) &&
	    socket_holder_find(name, ret_keeper) == 0 &&
	    socket_holder_is_trusted(ret_keeper))
		return true;
	strcpy(name, KEEPER_SOCKET_USUAL);
	talk->error = -socket_holder_find(name, ret_keeper);
	if (talk->error != 0)
		return false;
	if (socket_holder_is_trusted(ret_keeper))
		return true;
	talk->impostor = *ret_keeper;
	talk->error = EPERM;
	return false;
}

/*
 * Connects to the keeper. The process that listens is checked first, because
 * libqb opens files that it names. That needs a connection of its own, because
 * libqb hides its socket. But a keeper binds its name only once: if the same
 * process has the name before and after, libqb is connected to that process.
 */
static qb_ipcc_connection_t *
connect_once(struct talk *talk, size_t size)
{
	struct socket_holder keeper, after;
	char name[KEEPER_SOCKET_NAME_MAX];
	qb_ipcc_connection_t *connection;

	if (!find_keeper(talk, name, &keeper))
		return NULL;
	connection = qb_ipcc_connect(name, size);
	if (connection == NULL) {
		talk->error = errno != 0 ? errno : ENOTCONN;
		return NULL;
	}
	if (socket_holder_find(name, &after) == 0 && after.pid == keeper.pid &&
	    after.uid == keeper.uid)
		return connection;
	qb_ipcc_disconnect(connection);
	talk->error = EAGAIN;
	return NULL;
}

/*
 * libqb does not wait while the keeper's queue is full, and any local user can
 * fill it. find_keeper() does wait, until there was room, so this loop does not
 * spin.
 */
static qb_ipcc_connection_t *
connect_to_keeper(struct talk *talk, size_t size)
{
	qb_ipcc_connection_t *connection;

	do
		connection = connect_once(talk, size);
	while (connection == NULL && talk->error == EAGAIN &&
	       moment_left_ms(talk->until, moment_now()) > 0);
	return connection;
}

static void
converse(struct talk *talk)
{
	struct iovec piece = {
		.iov_base = &talk->frame,
		.iov_len = sizeof(talk->frame),
	};
	size_t size = offsetof(struct talk, text) -
		      offsetof(struct talk, header) + talk->ntext;
	qb_ipcc_connection_t *connection = connect_to_keeper(talk, size);
	ssize_t n;

	if (connection == NULL)
		return;
	talk->is_connected = true;
	n = qb_ipcc_sendv_recv(connection, &piece, 1, &talk->header, size, -1);
	if (n < 0)
		talk->error = (int)-n;
	else if (n < (ssize_t)(sizeof(talk->header) + sizeof(talk->answer)))
		talk->error = EBADMSG;
	else
		talk->error = 0;
	qb_ipcc_disconnect(connection);
}

static void *
run(void *context)
{
	struct talk *talk = context;

	converse(talk);
	(void)eventfd_write(talk->over, 1);
	return NULL;
}

static void
end(struct talk *talk)
{
	if (talk->over >= 0)
		close(talk->over);
	free(talk);
}

/* Returns NULL and sets errno on failure. */
static struct talk *
begin(const struct request *request, struct moment deadline, bool wants_text)
{
	size_t ntext = wants_text ? ANSWER_TEXT_MAX : 0;
	struct talk *talk = malloc(offsetof(struct talk, text) + ntext);
	int error;

	if (talk == NULL)
		return NULL;
	memset(talk, 0, offsetof(struct talk, text));
	talk->ntext = ntext;
	talk->until = deadline;
	talk->frame.header.id = (int32_t)request->kind;
	talk->frame.header.size = sizeof(talk->frame);
	talk->frame.request = *request;
	talk->frame.request.version = REQUEST_VERSION;
	/* Limit malloc() to one arena: another one for the thread would cost
	 * more than its work. */
	(void)mallopt(M_ARENA_MAX, 1);
	talk->over = eventfd(0, EFD_CLOEXEC);
	error = talk->over < 0 ? errno
			       : pthread_create(&talk->thread, NULL, run, talk);
	if (error == 0)
		return talk;
	end(talk);
	errno = error;
	return NULL;
}

/* Returns true if the thread has ended by the deadline. */
static bool
await(struct talk *talk, struct moment deadline)
{
	struct pollfd fd = { .fd = talk->over, .events = POLLIN };
	int n;

	do
		n = poll(&fd, 1, (int)moment_left_ms(deadline, moment_now()));
	while (n < 0 && errno == EINTR);
	return n > 0 && pthread_join(talk->thread, NULL) == 0;
}

/*
 * Waits for the thread of the former request. Returns false if it still hangs.
 */
static bool
await_former(struct moment deadline)
{
	if (hanging == NULL)
		return true;
	if (!await(hanging, deadline))
		return false;
	end(hanging);
	hanging = NULL;
	return true;
}

static enum client_outcome
hear(const struct talk *talk, struct answer *ret_answer, char *text,
    size_t size, struct why *why)
{
	if (talk->answer.version != REQUEST_VERSION) {
		why_set(why, "the keeper is of another version");
		return CLIENT_FAILED;
	}
	if (talk->answer.ntext > talk->ntext ||
	    (size > 0 && talk->answer.ntext >= size)) {
		why_set(why, "the keeper's answer is too long");
		return CLIENT_FAILED;
	}
	*ret_answer = talk->answer;
	if (size > 0) {
		memcpy(text, talk->text, talk->answer.ntext);
		text[talk->answer.ntext] = '\0';
	}
	return CLIENT_ANSWERED;
}

static enum client_outcome
judge(const struct talk *talk, struct why *why)
{
	if (talk->error == 0)
		return CLIENT_ANSWERED;
	if (talk->is_connected) {
		why_set(why, "the keeper (gausshad) ended while it was asked");
		return CLIENT_FAILED;
	}
	if (talk->impostor.uid != 0) {
		why_set(why,
		    "no keeper (gausshad) runs on this node, and process %d "
		    "of user %u has taken the name of its socket",
		    (int)talk->impostor.pid, (unsigned)talk->impostor.uid);
		return CLIENT_NO_KEEPER;
	}
	why_set(why, talk->error == EACCES || talk->error == EPERM
			 ? CLIENT_DENIED
			 : "no keeper (gausshad) runs on this node");
	return CLIENT_NO_KEEPER;
}

static enum client_outcome
tell_late(struct why *why)
{
	why_set(why, "the keeper (gausshad) did not answer in time");
	return CLIENT_LATE;
}

enum client_outcome
client_ask(const struct request *request, struct moment deadline,
    struct answer *ret_answer, char *text, size_t size, struct why *why)
{
	enum client_outcome outcome;
	struct talk *talk;

	if (!await_former(deadline))
		return tell_late(why);
	talk = begin(request, deadline, size > 0);
	if (talk == NULL) {
		why_set(why,
		    "cannot start a request to the keeper (gausshad): %s",
		    strerror(errno));
		return CLIENT_FAILED;
	}
	if (!await(talk, deadline)) {
		hanging = talk;
		return tell_late(why);
	}
	outcome = judge(talk, why);
	if (outcome == CLIENT_ANSWERED)
		outcome = hear(talk, ret_answer, text, size, why);
	end(talk);
	return outcome;
}

#define ASK_MS   200
#define AGAIN_MS 50

static bool
is_under_way(const char *database, struct moment deadline)
{
	struct request request = { .kind = REQUEST_CHECKPOINT };
	struct answer answer;
	struct why why;

	snprintf(request.database, sizeof(request.database), "%.63s", database);
	return client_ask(&request,
		   moment_earlier(deadline, moment_after(moment_now(), ASK_MS)),
		   &answer, NULL, 0, &why) == CLIENT_ANSWERED &&
	       answer.kind == ANSWER_WAITING;
}

void
await_checkpoint(const char *database, struct moment deadline)
{
	while (is_under_way(database, deadline)) {
		if (moment_left_ms(deadline, moment_now()) == 0) {
			log_warning("The stop will take long: the checkpoint "
				    "before it has not ended in time");
			return;
		}
		(void)poll(NULL, 0, AGAIN_MS);
	}
}
