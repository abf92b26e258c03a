/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "postgres.h"

/* Its header may be absent, and struct Port is the same without it. */
#undef ENABLE_GSS

#include "admit.h"

#include <signal.h>
#include <sys/prctl.h>
#include <sys/un.h>
#include <unistd.h>

#include "common/username.h"
#include "libpq/auth.h"
#include "libpq/crypt.h"
#include "libpq/libpq-be.h"
#include "libpq/libpq.h"
#include "libpq/pqformat.h"
#include "miscadmin.h"
#include "postmaster/postmaster.h"
#include "replication/walsender.h"

#include "audit.h"
#include "board.h"
#include "pool.h"
#include "settings.h"

static ClientAuthentication_hook_type next_authentication;

static bool
is_agent(const Port *port)
{
	return port->application_name != NULL &&
	       strcmp(port->application_name, "cm_agent") == 0;
}

/* Inner tools are known by the name they give in the startup packet. */
static bool
is_inner_tool(const Port *port)
{
	static const char *const names[] = { "gs_ctl", "cm_agent", "gs_rewind",
		"gs_clean", "OM" };

	if (port->application_name != NULL)
		for (size_t i = 0; i < lengthof(names); i++)
			if (strcmp(port->application_name, names[i]) == 0)
				return true;
	return port->cmdline_options != NULL &&
	       strstr(port->cmdline_options, "remotetype=internaltool") != NULL;
}

bool
admit_by_ha_port(const Port *port)
{
	const struct sockaddr *address =
	    (const struct sockaddr *)&port->laddr.addr;

	if (address->sa_family == AF_INET)
		return ntohs(((const struct sockaddr_in *)address)->sin_port) !=
		       PostPortNumber;
	if (address->sa_family == AF_INET6)
		return ntohs(
			   ((const struct sockaddr_in6 *)address)->sin6_port) !=
		       PostPortNumber;
	return atoi(strrchr(
			((const struct sockaddr_un *)address)->sun_path, '.') +
		    1) != PostPortNumber;
}

/*
 * What openGauss asks of a user whom it will not simply trust is a message
 * that vanilla libpq takes for SASL, of a mechanism it does not know.
 */
static void
refuse_vanilla(void)
{
	StringInfoData buf;

	pq_beginmessage(&buf, 'R');
	pq_sendint32(&buf, AUTH_REQ_SASL);
	pq_sendstring(&buf, "sha256");
	pq_sendbyte(&buf, 0);
	pq_endmessage(&buf);
	pq_flush();
	ereport(FATAL, (errcode(ERRCODE_INVALID_AUTHORIZATION_SPECIFICATION),
			   errmsg("Invalid username/password,login denied.")));
}

static bool
is_owner_at_socket(const Port *port)
{
	uid_t uid;
	gid_t gid;
	const char *owner = get_user_name_or_exit("gaussdb");

	return port->raddr.addr.ss_family == AF_UNIX &&
	       getpeereid(port->sock, &uid, &gid) == 0 && uid == geteuid() &&
	       strcmp(port->user_name, owner) == 0;
}

static bool
is_loopback(const Port *port)
{
	return strcmp(port->remote_host, "127.0.0.1") == 0 ||
	       strcmp(port->remote_host, "::1") == 0;
}

static bool
is_peer(const Port *port)
{
	struct peer peer;

	for (int i = 1; i <= PEERS_MAX; i++)
		if (settings_peer(i, &peer) &&
		    strcmp(peer.host, port->remote_host) == 0)
			return true;
	return false;
}

/* "trust" holds for the owner at the socket and for inner tools of peers. */
static void
check_trust(const Port *port)
{
	bool local = port->raddr.addr.ss_family == AF_UNIX;

	if (local ? is_owner_at_socket(port) : false)
		return;
	if (!local && is_inner_tool(port)) {
		if (is_loopback(port) || is_peer(port))
			return;
		ereport(FATAL,
		    (errcode(ERRCODE_INVALID_AUTHORIZATION_SPECIFICATION),
			errmsg("Forbid remote connection via internal "
			       "maintenance tools.")));
	}
	if (local || is_loopback(port))
		refuse_vanilla();
	ereport(
	    FATAL, (errcode(ERRCODE_INVALID_AUTHORIZATION_SPECIFICATION),
		       errmsg("Forbid remote connection with trust method!")));
}

/* A password kept in openGauss's own form is nothing for vanilla libpq. */
static void
check_password(const Port *port)
{
	const char *detail = NULL;
	char *kept = get_role_password(port->user_name, &detail);

	if (kept != NULL &&
	    get_password_type(kept) == PASSWORD_TYPE_SCRAM_SHA_256)
		refuse_vanilla();
}

/* Removes the option, because PostgreSQL would try to change the setting. */
static void
check_uuid(Port *port)
{
	const char *wanted = settings_uuid_option();
	char *option =
	    port->cmdline_options == NULL
		? NULL
		: strstr(port->cmdline_options, SETTINGS_UUID_OPTION);
	size_t n = strlen(SETTINGS_UUID_OPTION);
	char *word = "";

	if (option != NULL) {
		word = pnstrdup(option + n, strcspn(option + n, " "));
		memset(option, ' ', n + strlen(word));
	}
	if (!am_walsender || am_db_walsender || wanted[0] == '\0')
		return;
	if (option == NULL)
		ereport(FATAL,
		    (errmsg("UUID replication auth is required."),
			errhint(
			    "Please pass standby's replication UUID within startup packet -c option.")));
	if (strcmp(word, wanted + n) != 0)
		ereport(FATAL,
		    (errmsg("Standby UUID \"%s\" does not match primary UUID.",
			word)));
}

static void
authenticate(Port *port, int status)
{
	if (next_authentication)
		next_authentication(port, status);
	if (am_walsender && settings_thread_pool && !admit_by_ha_port(port))
		ereport(
		    FATAL, (errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			       errmsg("replication should connect HA port in "
				      "thread_pool")));
	check_uuid(port);
	/* A thread of openGauss's does not outlive it. */
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (status != STATUS_OK || am_walsender)
		return;
	if (board != NULL && board->role == FACE_PENDING &&
	    !is_inner_tool(port))
		ereport(FATAL,
		    (errcode(ERRCODE_CANNOT_CONNECT_NOW),
			errmsg("can not accept connection in pending mode.")));
	if (admit_by_ha_port(port) && !is_inner_tool(port) &&
	    !is_owner_at_socket(port))
		ereport(FATAL,
		    (errcode(ERRCODE_CANNOT_CONNECT_NOW),
			port->raddr.addr.ss_family == AF_UNIX
			    ? errmsg("Normal user is not allowed to use HA "
				     "channel!")
			    : errmsg("the local listen ip and port is not for "
				     "the gsql client")));
	if (port->hba->auth_method == uaTrust)
		check_trust(port);
	else if (port->hba->auth_method == uaMD5 ||
		 port->hba->auth_method == uaSCRAM)
		check_password(port);
	if (is_agent(port))
		pool_count_agent();
	pool_take();
	audit_login();
}

void
admit_init(void)
{
	next_authentication = ClientAuthentication_hook;
	ClientAuthentication_hook = authenticate;
}
