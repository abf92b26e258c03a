/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/replconninfo.h"

#include <stddef.h>
#include <string.h>

#include "gauss/instance.h"
#include "gauss/settings/conf_file.h"
#include "lib/text.h"
#include "lib/why.h"

/* Skips blanks, which openGauss allows around the equals sign. */
static const char *
skip_blanks(const char *p)
{
	return p + strspn(p, " ");
}

/* Copies one word, and moves *p behind it and its blanks. Returns false if the
 * word is empty or does not fit. */
static bool
take_token(const char **p, char *ret_token, size_t size)
{
	const char *word = skip_blanks(*p);
	const size_t n = strcspn(word, " =,");

	*p = skip_blanks(word + n);
	return n > 0 && text_copy_part(ret_token, size, word, n);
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
store_pair(struct peer_address *peer, const char *key, const char *value)
{
	bool names_host =
	    strcmp(key, "remotehost") == 0 || strcmp(key, "localhost") == 0;

	if (names_host && !is_host(value))
		return false;
	if (strcmp(key, "remotehost") == 0)
		strcpy(peer->host, value);
	else if (strcmp(key, "localhost") == 0)
		strcpy(peer->local_host, value);
	else if (strcmp(key, "remoteport") == 0)
		return conf_file_port(value, &peer->port);
	else if (strcmp(key, "localport") == 0)
		return conf_file_port(value, &peer->local_port);
	else if (strcmp(key, "iscascade") == 0)
		peer->cascade = strcmp(value, "true") == 0;
	return true;
}

bool
replconninfo_parse(
    const char *value, struct peer_address *ret_peer, struct why *why)
{
	struct peer_address peer = { 0 };
	char key[32], word[sizeof(peer.host)];
	const char *p = skip_blanks(value);

	/* A comma begins a second channel to the same node. */
	while (*p != '\0' && *p != ',')
		if (!take_token(&p, key, sizeof(key)) || *p++ != '=' ||
		    !take_token(&p, word, sizeof(word)) ||
		    !store_pair(&peer, key, word))
			return why_fail(why, "cannot read \"%.200s\"", value);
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
replconninfo_read_settings(const struct instance *instance,
    struct conf_setting *ret_settings, unsigned n, struct why *why)
{
	static char names[2 * PEERS_MAX][CONF_NAME_MAX];

	for (unsigned i = 0; i < n; i++) {
		TEXT_FORMAT(names[i], "%sreplconninfo%u",
		    i < PEERS_MAX ? "" : "cross_cluster_", i % PEERS_MAX + 1);
		ret_settings[i].name = names[i];
	}
	return conf_file_read(
	    instance, "postgresql.conf", ret_settings, n, why);
}

bool
replconninfo_read(const struct instance *instance,
    struct peer_address ret_peers[PEERS_MAX], unsigned *ret_npeers,
    struct why *why)
{
	struct conf_setting settings[PEERS_MAX];
	struct peer_address peers[PEERS_MAX];
	unsigned npeers = 0;

	if (!replconninfo_read_settings(instance, settings, PEERS_MAX, why))
		return false;
	for (unsigned i = 0; i < PEERS_MAX; i++) {
		if (*skip_blanks(settings[i].value) == '\0')
			continue;
		if (!replconninfo_parse(settings[i].value, &peers[npeers], why))
			return why_fail_in(why, "%s in %s/postgresql.conf",
			    settings[i].name, instance->datadir);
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
	struct peer_address peer;

	if (!replconninfo_read_settings(
		instance, settings, 2 * PEERS_MAX, NULL))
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
