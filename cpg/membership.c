/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/membership.h"

#include <stdlib.h>

#include <corosync/quorum.h>

#include "cpg/corosync_service.h"
#include "lib/why.h"

struct membership {
	quorum_handle_t handle;
	int fd;
	uint32_t type; /* QUORUM_SET: there is a quorum provider */
	void (*on_verdict)(void *context, const struct verdict *verdict);
	void *context;
};

static void
quorum_changed(quorum_handle_t handle, uint32_t quorate,
    struct quorum_ring_id id, uint32_t nmembers, const uint32_t *members)
{
	const void *context = NULL;
	const struct membership *membership;
	struct verdict verdict = {
		.ring = { .node = id.nodeid, .seq = id.seq },
		.quorate = quorate != 0,
	};

	if (quorum_context_get(handle, &context) != CS_OK)
		return;
	membership = context;
	for (uint32_t i = 0; i < nmembers && i < RING_MEMBERS_MAX; i++)
		verdict.members[verdict.nmembers++] = members[i];
	membership->on_verdict(membership->context, &verdict);
}

static bool
refused(struct why *why, const char *what, cs_error_t error)
{
	return why_fail(
	    why, "corosync's quorum service: %s: %s", what, cs_strerror(error));
}

static bool
track_quorum(struct membership *membership, struct why *why)
{
	cs_error_t error;

	if (membership->type != QUORUM_SET)
		return why_fail(why, "corosync has no quorum provider: "
				     "corosync.conf needs quorum.provider");
	error = quorum_trackstart(
	    membership->handle, CS_TRACK_CURRENT | CS_TRACK_CHANGES);
	return error == CS_OK || refused(why, "follow", error);
}

static cs_error_t
connect_membership(quorum_handle_t *ret_handle, void *context)
{
	struct membership *membership = context;
	static quorum_model_v1_data_t model = {
		.model = QUORUM_MODEL_V1,
		.quorum_notify_fn = quorum_changed,
	};

	return quorum_model_initialize(ret_handle, QUORUM_MODEL_V1,
	    (quorum_model_data_t *)&model, &membership->type, membership);
}

struct membership *
membership_open(
    void (*on_verdict)(void *context, const struct verdict *verdict),
    void *context, struct why *why)
{
	static const struct corosync_service service = { "quorum",
		connect_membership, quorum_fd_get, quorum_finalize };
	struct membership *membership = calloc(1, sizeof(*membership));

	if (membership == NULL) {
		why_set(why,
		    "there is not enough memory to follow corosync's quorum");
		return NULL;
	}
	membership->on_verdict = on_verdict;
	membership->context = context;
	membership->fd = corosync_service_open(
	    &service, membership, &membership->handle, why);
	if (membership->fd < 0) {
		free(membership);
		return NULL;
	}
	if (!track_quorum(membership, why)) {
		(void)quorum_finalize(membership->handle);
		free(membership);
		return NULL;
	}
	return membership;
}

int
membership_fd(const struct membership *membership)
{
	return membership->fd;
}

bool
membership_dispatch(struct membership *membership, struct why *why)
{
	cs_error_t error = quorum_dispatch(membership->handle, CS_DISPATCH_ALL);

	return error == CS_OK || error == CS_ERR_TRY_AGAIN ||
	       refused(why, "dispatch", error);
}
