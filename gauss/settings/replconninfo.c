/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/replconninfo.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "gauss/instance.h"
#include "gauss/settings/conf_file.h"
#include "lib/text.h"
#include "lib/why.h"

struct pair {
	char key[32];
	char value[64];
};

/* Skips blanks, which openGauss allows around the equals sign. */
static const char *
skip_blanks(const char *p)
{
	return p + strspn(p, " ");
}

/* Copies one word; returns NULL if it is empty or does not fit. */
static const char *
parse_token(const char *p, char *ret_token, size_t size)
{
	size_t n = strcspn(p, " =,");

	return n > 0 && text_copy_part(ret_token, size, p, n) ? p + n : NULL;
}

/* Parses "key=value"; returns NULL for anything else. */
static const char *
parse_pair(const char *p, struct pair *ret_pair)
{
	p = parse_token(p, ret_pair->key, sizeof(ret_pair->key));
	if (p == NULL)
		return NULL;
	p = skip_blanks(p);
	if (*p != '=')
		return NULL;
	return parse_token(
	    skip_blanks(p + 1), ret_pair->value, sizeof(ret_pair->value));
}

/* Accepts only characters of addresses and host names, because the word is used
 * in commands that are shown to an administrator. */
static bool
is_host(const char *text)
{
	return text[0] != '-' && text_has_only(text, TEXT_ALNUM "-_.:%");
}

/*
 * Stores the value if its key is known. Ignores other keys: there are many, and
 * new openGauss versions add more.
 */
static bool
store_pair(struct peer_address *peer, const struct pair *pair)
{
	bool names_host = strcmp(pair->key, "remotehost") == 0 ||
			  strcmp(pair->key, "localhost") == 0;

	if (names_host && !is_host(pair->value))
		return false;
	if (strcmp(pair->key, "remotehost") == 0)
		strcpy(peer->host, pair->value);
	else if (strcmp(pair->key, "localhost") == 0)
		strcpy(peer->local_host, pair->value);
	else if (strcmp(pair->key, "remoteport") == 0)
		return conf_file_port(pair->value, &peer->port);
	else if (strcmp(pair->key, "localport") == 0)
		return conf_file_port(pair->value, &peer->local_port);
	else if (strcmp(pair->key, "iscascade") == 0)
		peer->cascade = strcmp(pair->value, "true") == 0;
	return true;
}

bool
replconninfo_parse(
    const char *value, struct peer_address *ret_peer, struct why *why)
{
	struct peer_address peer = { 0 };
	struct pair pair;
	const char *p = skip_blanks(value);

	/* A comma begins a second channel to the same node. */
	while (*p != '\0' && *p != ',') {
		p = parse_pair(p, &pair);
		if (p == NULL || !store_pair(&peer, &pair))
			return why_fail(why, "cannot read \"%.200s\"", value);
		p = skip_blanks(p);
	}
	if (peer.host[0] == '\0' || peer.port == 0 ||
	    peer.local_host[0] == '\0' || peer.local_port == 0)
		return why_fail(why,
		    "\"%.200s\" does not name localhost, localport, "
		    "remotehost and remoteport",
		    value);
	peer.has_more_channels = *p == ',';
	*ret_peer = peer;
	return true;
}

bool
replconninfo_read(const struct instance *instance,
    struct peer_address ret_peers[PEERS_MAX], unsigned *ret_npeers,
    struct why *why)
{
	struct conf_setting settings[PEERS_MAX];
	struct peer_address peers[PEERS_MAX];
	char names[PEERS_MAX][CONF_NAME_MAX];
	unsigned npeers = 0;

	for (unsigned i = 0; i < PEERS_MAX; i++) {
		snprintf(names[i], sizeof(names[i]), "replconninfo%u", i + 1);
		settings[i].name = names[i];
	}
	if (!conf_file_read(
		instance, "postgresql.conf", settings, PEERS_MAX, why))
		return false;
	for (unsigned i = 0; i < PEERS_MAX; i++) {
		if (*skip_blanks(settings[i].value) == '\0')
			continue;
		if (!replconninfo_parse(
			settings[i].value, &peers[npeers], why)) {
			why_prefix(why, "%s in %s/postgresql.conf", names[i],
			    instance->datadir);
			return false;
		}
		npeers++;
	}
	memcpy(ret_peers, peers, npeers * sizeof(peers[0]));
	*ret_npeers = npeers;
	return true;
}

unsigned
replconninfo_find_open_port(const struct instance *instance)
{
	struct conf_setting settings[2 * PEERS_MAX];
	char names[2 * PEERS_MAX][CONF_NAME_MAX];
	struct peer_address peer;

	for (unsigned i = 0; i < 2 * PEERS_MAX; i++) {
		snprintf(names[i], sizeof(names[i]), "%sreplconninfo%u",
		    i < PEERS_MAX ? "" : "cross_cluster_", i % PEERS_MAX + 1);
		settings[i].name = names[i];
	}
	if (!conf_file_read(
		instance, "postgresql.conf", settings, 2 * PEERS_MAX, NULL))
		return 0;
	for (unsigned i = 0; i < 2 * PEERS_MAX; i++) {
		bool is_cross = i >= PEERS_MAX;

		if (replconninfo_parse(settings[i].value, &peer, NULL) &&
		    (is_cross ? peer.local_port != instance->port + 1
			      : peer.local_port == instance->port))
			return peer.local_port;
	}
	return 0;
}
