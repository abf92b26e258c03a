/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/readdress.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/hba.h"
#include "gauss/settings/replconninfo.h"
#include "lib/text.h"
#include "lib/why.h"

#define HBA     "pg_hba.conf"
#define REMOTE  "remotehost="
#define CASCADE " iscascade=true"
/*
 * The text that marks a replconninfo as a cascade standby's. openGauss
 * disconnects all standbys when a replconninfo changes, unless iscascade and
 * iscrossregion are appended together, or the value is only shortened.
 */
#define MARK CASCADE " iscrossregion=false"

bool
readdress_is_host(const char *text)
{
	return strlen(text) < 64 && text_has_only(text, TEXT_ALNUM ".:-");
}

/* Replaces the remote host in a replconninfo value; returns false if the value
 * is for another node. */
static bool
replace_host(const char *value, const char *from, const char *to,
    char ret_value[CONF_VALUE_MAX])
{
	const char *at = text_after(value, REMOTE);
	size_t n;

	if (at == NULL)
		return false;
	n = strcspn(at, " ");
	return n == strlen(from) && strncmp(at, from, n) == 0 &&
	       snprintf(ret_value, CONF_VALUE_MAX, "%.*s%s%s",
		   (int)(at - value), value, to, at + n) < CONF_VALUE_MAX;
}

/* Returns what follows "remotehost=", or NULL if the setting is unused. */
static const char *
find_host(const struct conf_setting *peer)
{
	return text_after(peer->value, REMOTE);
}

static bool
is_for(const struct conf_setting *peer, const char *host)
{
	const char *at = find_host(peer);

	return at != NULL && strcspn(at, " ,") == strlen(host) &&
	       strncmp(at, host, strlen(host)) == 0;
}

static bool
replace_peer(const struct instance *instance, const struct conf_setting peers[],
    const char *from, const char *to, struct moment deadline, struct why *why)
{
	char value[CONF_VALUE_MAX];

	for (unsigned i = 0; i < PEERS_MAX; i++)
		if (replace_host(peers[i].value, from, to, value) &&
		    !conf_change(instance, peers[i].name, value, deadline, why))
			return false;
	return true;
}

static void
remove_text(char *value, const char *text)
{
	char *at;

	while ((at = strstr(value, text)) != NULL)
		memmove(at, at + strlen(text), strlen(at + strlen(text)) + 1);
}

static void
remove_mark(char *value)
{
	remove_text(value, MARK);
	remove_text(value, CASCADE);
}

/*
 * Builds the replconninfo for the new node `to` from that of an existing node,
 * because all nodes use the same ports.
 */
static bool
copy_peer(const struct conf_setting peers[], const char *to,
    char ret_value[CONF_VALUE_MAX])
{
	char first[CONF_VALUE_MAX], host[CONF_VALUE_MAX];

	for (unsigned i = 0; i < PEERS_MAX; i++) {
		const char *at = find_host(&peers[i]);

		if (at == NULL)
			continue;
		/*
		 * Keep only the existing node's first channel; further ones
		 * follow a comma.
		 */
		TEXT_FORMAT(first, "%.*s", (int)strcspn(peers[i].value, ","),
		    peers[i].value);
		remove_mark(first);
		TEXT_FORMAT(host, "%.*s", (int)strcspn(at, " ,"), at);
		return replace_host(first, host, to, ret_value);
	}
	return false;
}

static bool
add_peer(const struct instance *instance, const struct conf_setting peers[],
    const char *to, struct moment deadline, struct why *why)
{
	char value[CONF_VALUE_MAX];
	unsigned unused = PEERS_MAX;

	for (unsigned i = PEERS_MAX; i-- > 0;) {
		if (is_for(&peers[i], to))
			return true;
		if (find_host(&peers[i]) == NULL)
			unused = i;
	}
	if (unused < PEERS_MAX && copy_peer(peers, to, value))
		return conf_change(
		    instance, peers[unused].name, value, deadline, why);
	return why_fail(why, "%s",
	    unused == PEERS_MAX ? "replconninfo1 to 8 are all in use"
				: "no replconninfo names another node");
}

/*
 * Removes the replconninfo for the host `from`, unless it is the only one: a
 * server without any replconninfo does not replicate.
 */
static bool
remove_peer(const struct instance *instance, const struct conf_setting peers[],
    const char *from, struct moment deadline, struct why *why)
{
	unsigned last = PEERS_MAX; /* the last entry for another host */

	for (unsigned i = 0; i < PEERS_MAX; i++)
		if (find_host(&peers[i]) != NULL && !is_for(&peers[i], from))
			last = i;
	if (last == PEERS_MAX)
		return true;
	for (unsigned i = 1; i < PEERS_MAX; i++)
		if (is_for(&peers[i], from) &&
		    !conf_change(instance, peers[i].name, "", deadline, why))
			return false;
	/* The last entry takes the place of replconninfo1, because openGauss
	 * reads its own address from that. */
	return !is_for(&peers[0], from) ||
	       (conf_change(instance, peers[0].name, peers[last].value,
		    deadline, why) &&
		   conf_change(instance, peers[last].name, "", deadline, why));
}

bool
readdress_mark_cascade(const struct instance *instance, const char *host,
    bool is_cascade, struct moment deadline, struct why *why)
{
	char plain[CONF_VALUE_MAX], value[CONF_VALUE_MAX + sizeof(MARK)];
	struct conf_setting peers[PEERS_MAX];
	unsigned i = 0;
	size_t n;

	if (!replconninfo_read_settings(instance, peers, PEERS_MAX, why))
		return false;
	while (i < PEERS_MAX && !is_for(&peers[i], host))
		i++;
	if (i == PEERS_MAX)
		return true;
	strcpy(plain, peers[i].value);
	remove_mark(plain);
	remove_text(plain, " iscascade=false");
	/*
	 * Insert the cascade standby's options (MARK) before the first comma,
	 * because only the node's first address counts.
	 */
	n = strcspn(plain, ",");
	TEXT_FORMAT(value, "%.*s%s%s", (int)n, plain, is_cascade ? MARK : "",
	    plain + n);
	return strcmp(value, peers[i].value) == 0 ||
	       (conf_change(instance, peers[i].name, value, deadline, why) &&
		   conf_change_reload_twice(instance, why));
}

/* Returns 0 or -errno; -EAGAIN if another program has changed the file. */
static int
try_rules(const struct instance *instance, const char *from, const char *to,
    struct moment deadline)
{
	static char text[CONF_FILE_HBA_MAX], changed[CONF_FILE_HBA_MAX];
	ssize_t n = owner_file_read(instance, HBA, text, sizeof(text));

	if (n < 0)
		return (int)n;
	if (from[0] == '\0')
		n = hba_address_trust(
		    text, instance->owner, to, changed, sizeof(changed));
	else if (to[0] == '\0')
		n = hba_address_distrust(
		    text, instance->owner, from, changed, sizeof(changed));
	else
		n = hba_address_add(text, from, to, changed, sizeof(changed));
	if (n <= 0)
		return n < 0 ? -EFBIG : 0;
	return conf_change_file(instance, HBA, text, changed, deadline);
}

static bool
change_rules(const struct instance *instance, const char *from, const char *to,
    struct moment deadline, struct why *why)
{
	int error;

	do
		error = try_rules(instance, from, to, deadline);
	while (error == -EAGAIN && !moment_has_passed(deadline));
	return error == 0 || why_fail(why, "cannot change %s: %s",
				 OWNER_PATH(instance, HBA), strerror(-error));
}

bool
readdress(const struct instance *instance, const char *from, const char *to,
    struct moment deadline, struct why *why)
{
	struct conf_setting peers[PEERS_MAX];
	bool ok;

	if (!replconninfo_read_settings(instance, peers, PEERS_MAX, why))
		return false;
	if (from[0] == '\0')
		ok = add_peer(instance, peers, to, deadline, why);
	else if (to[0] == '\0')
		ok = remove_peer(instance, peers, from, deadline, why);
	else
		ok = replace_peer(instance, peers, from, to, deadline, why);
	return ok && change_rules(instance, from, to, deadline, why) &&
	       conf_change_reload_twice(instance, why);
}
