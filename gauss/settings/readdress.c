/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/readdress.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/hba.h"
#include "gauss/settings/replconninfo.h"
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

struct readdress_peers {
	char names[PEERS_MAX][16]; /* "replconninfo1" */
	struct conf_setting settings[PEERS_MAX];
};

bool
readdress_is_host(const char *text)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyz"
				      "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
				      "0123456789.:-";

	return text[0] != '\0' && strlen(text) < 64 &&
	       text[strspn(text, letters)] == '\0';
}

/* Replaces the remote host in a replconninfo value; returns false if the value
 * is for another node. */
static bool
replace_host(const char *value, const char *from, const char *to,
    char ret_value[CONF_VALUE_MAX])
{
	const char *at = strstr(value, REMOTE);
	size_t n;

	if (at == NULL)
		return false;
	at += strlen(REMOTE);
	n = strcspn(at, " ");
	return n == strlen(from) && strncmp(at, from, n) == 0 &&
	       snprintf(ret_value, CONF_VALUE_MAX, "%.*s%s%s",
		   (int)(at - value), value, to, at + n) < CONF_VALUE_MAX;
}

static bool
read_peers(const struct instance *instance, struct readdress_peers *ret_peers,
    struct why *why)
{
	for (unsigned i = 0; i < PEERS_MAX; i++) {
		snprintf(ret_peers->names[i], sizeof(ret_peers->names[i]),
		    "replconninfo%u", i + 1);
		ret_peers->settings[i] =
		    (struct conf_setting){ .name = ret_peers->names[i] };
	}
	return conf_file_read(
	    instance, "postgresql.conf", ret_peers->settings, PEERS_MAX, why);
}

/*
 * Returns the part of the i-th replconninfo that follows "remotehost=", or NULL
 * if that setting is unused.
 */
static const char *
find_host(const struct readdress_peers *peers, unsigned i)
{
	const struct conf_setting *setting = &peers->settings[i];
	const char *at = setting->found ? strstr(setting->value, REMOTE) : NULL;

	return at == NULL ? NULL : at + strlen(REMOTE);
}

static bool
is_for(const struct readdress_peers *peers, unsigned i, const char *host)
{
	const char *at = find_host(peers, i);

	return at != NULL && strcspn(at, " ,") == strlen(host) &&
	       strncmp(at, host, strlen(host)) == 0;
}

static bool
replace_peer(const struct instance *instance, const char *from, const char *to,
    struct moment deadline, struct why *why)
{
	static struct readdress_peers peers;
	char value[CONF_VALUE_MAX];

	if (!read_peers(instance, &peers, why))
		return false;
	for (unsigned i = 0; i < PEERS_MAX; i++)
		if (peers.settings[i].found &&
		    replace_host(peers.settings[i].value, from, to, value) &&
		    !conf_change(
			instance, peers.names[i], value, deadline, why))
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
copy_peer(const struct readdress_peers *peers, const char *to,
    char ret_value[CONF_VALUE_MAX])
{
	char first[CONF_VALUE_MAX], host[CONF_VALUE_MAX];

	for (unsigned i = 0; i < PEERS_MAX; i++) {
		const char *at = find_host(peers, i);

		if (at == NULL)
			continue;
		/*
		 * Keep only the existing node's first channel; further ones
		 * follow a comma.
		 */
		snprintf(first, sizeof(first), "%.*s",
		    (int)strcspn(peers->settings[i].value, ","),
		    peers->settings[i].value);
		remove_mark(first);
		snprintf(
		    host, sizeof(host), "%.*s", (int)strcspn(at, " ,"), at);
		return replace_host(first, host, to, ret_value);
	}
	return false;
}

static bool
add_peer(const struct instance *instance, const char *to,
    struct moment deadline, struct why *why)
{
	static struct readdress_peers peers;
	char value[CONF_VALUE_MAX];
	unsigned unused = PEERS_MAX;

	if (!read_peers(instance, &peers, why))
		return false;
	for (unsigned i = PEERS_MAX; i-- > 0;) {
		if (is_for(&peers, i, to))
			return true;
		if (find_host(&peers, i) == NULL)
			unused = i;
	}
	if (unused < PEERS_MAX && copy_peer(&peers, to, value))
		return conf_change(
		    instance, peers.names[unused], value, deadline, why);
	return why_fail(why, "%s",
	    unused == PEERS_MAX ? "replconninfo1 to 8 are all in use"
				: "no replconninfo names another node");
}

/* Removes replconninfo1 by moving the last entry into its place, because
 * openGauss reads its own address from replconninfo1. */
static bool
refill_first(const struct instance *instance,
    const struct readdress_peers *peers, const char *from,
    struct moment deadline, struct why *why)
{
	unsigned last = PEERS_MAX - 1;

	while (find_host(peers, last) == NULL || is_for(peers, last, from))
		last--;
	return conf_change(instance, peers->names[0],
		   peers->settings[last].value, deadline, why) &&
	       conf_change(instance, peers->names[last], "", deadline, why);
}

/*
 * Removes the replconninfo for the host `from`, unless it is the only one: a
 * server without any replconninfo does not replicate.
 */
static bool
remove_peer(const struct instance *instance, const char *from,
    struct moment deadline, struct why *why)
{
	static struct readdress_peers peers;
	unsigned nothers = 0;

	if (!read_peers(instance, &peers, why))
		return false;
	for (unsigned i = 0; i < PEERS_MAX; i++)
		nothers +=
		    find_host(&peers, i) != NULL && !is_for(&peers, i, from);
	if (nothers == 0)
		return true;
	for (unsigned i = 1; i < PEERS_MAX; i++)
		if (is_for(&peers, i, from) &&
		    !conf_change(instance, peers.names[i], "", deadline, why))
			return false;
	return !is_for(&peers, 0, from) ||
	       refill_first(instance, &peers, from, deadline, why);
}

static bool
change_peers(const struct instance *instance, const char *from, const char *to,
    struct moment deadline, struct why *why)
{
	if (from[0] == '\0')
		return add_peer(instance, to, deadline, why);
	if (to[0] == '\0')
		return remove_peer(instance, from, deadline, why);
	return replace_peer(instance, from, to, deadline, why);
}

bool
readdress_mark_cascade(const struct instance *instance, const char *host,
    bool is_cascade, struct moment deadline, struct why *why)
{
	char plain[CONF_VALUE_MAX], value[CONF_VALUE_MAX + sizeof(MARK)];
	static struct readdress_peers peers;
	unsigned i = 0;
	size_t n;

	if (!read_peers(instance, &peers, why))
		return false;
	while (i < PEERS_MAX && !is_for(&peers, i, host))
		i++;
	if (i == PEERS_MAX)
		return true;
	strcpy(plain, peers.settings[i].value);
	remove_mark(plain);
	remove_text(plain, " iscascade=false");
	/*
	 * Insert the cascade standby's options (MARK) before the first comma,
	 * because only the node's first address counts.
	 */
	n = strcspn(plain, ",");
	snprintf(value, sizeof(value), "%.*s%s%s", (int)n, plain,
	    is_cascade ? MARK : "", plain + n);
	return strcmp(value, peers.settings[i].value) == 0 ||
	       (conf_change(instance, peers.names[i], value, deadline, why) &&
		   conf_change_reload_twice(instance, why));
}

static ssize_t
edit_rules(const struct instance *instance, const char *text, const char *from,
    const char *to, char *ret_text, size_t size)
{
	if (from[0] == '\0')
		return hba_address_trust(
		    text, instance->owner, to, ret_text, size);
	if (to[0] == '\0')
		return hba_address_distrust(
		    text, instance->owner, from, ret_text, size);
	return hba_address_add(text, from, to, ret_text, size);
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
	n = edit_rules(instance, text, from, to, changed, sizeof(changed));
	if (n <= 0)
		return n < 0 ? -EFBIG : 0;
	return conf_change_file(instance, HBA, text, changed, deadline);
}

static bool
change_rules(const struct instance *instance, const char *from, const char *to,
    struct moment deadline, struct why *why)
{
	char path[PATH_MAX + sizeof(HBA)];
	int error;

	do
		error = try_rules(instance, from, to, deadline);
	while (error == -EAGAIN && moment_left_ms(deadline, moment_now()) > 0);
	snprintf(path, sizeof(path), "%s/" HBA, instance->datadir);
	return error == 0 ||
	       why_fail(why, "cannot change %s: %s", path, strerror(-error));
}

bool
readdress(const struct instance *instance, const char *from, const char *to,
    struct moment deadline, struct why *why)
{
	return change_peers(instance, from, to, deadline, why) &&
	       change_rules(instance, from, to, deadline, why) &&
	       conf_change_reload_twice(instance, why);
}
