/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "cli/check/gateway_words.h"
#include "cli/check/observe_check.h"
#include "cli/check/quorum_cause.h"
#include "cli/check/sbd.h"
#include "cli/corosync_settings.h"
#include "cli/items.h"
#include "cli/tolerance_settings.h"
#include "cli/tool.h"
#include "cpg/link/config.h"
#include "lib/run.h"
#include "ocf/pacemaker.h"

#define DEVICE_MS       10000 /* corosync's defaults */
#define SYNC_TIMEOUT_MS 30000
#define GATEWAY         "quorum.device.gateway."
#define COROSYNC_CONF   "/etc/corosync/corosync.conf"

/* Reads the settings in effect, including values that corosync has computed. */
static bool
read_cmap(struct settings *settings, bool *ret_is_late)
{
	static const char *const argv[] = { "corosync-cmapctl", "totem.",
		"quorum.", "nodelist.", "runtime.config.totem.", NULL };
	static struct run tool;
	struct why why;
	bool ok = tool_run(argv, &tool, &why);

	*ret_is_late = tool.timed_out;
	if (!ok)
		return false;
	settings_of_cmap(tool.output, settings);
	return true;
}

/* Counts the nodes for which Pacemaker has no name.  It names a node without a
 * name after its first link, unless that is an IP address. */
static unsigned
count_nameless(const struct settings *settings, unsigned nnodes)
{
	unsigned n = 0;

	for (unsigned node = 0; node < nnodes; node++) {
		const char *link =
		    settings_of_node(settings, node, "ring0_addr");

		n += settings_of_node(settings, node, "name") == NULL &&
		     (link == NULL || items_is_ip(link));
	}
	return n;
}

static void
list_nodes(const struct settings *settings, struct check_corosync *corosync)
{
	for (unsigned i = 0; i < corosync->nnodes && i < SETTINGS_NODES_MAX;
	     i++) {
		struct check_node *node = &corosync->nodes[i];
		const char *id = settings_of_node(settings, i, "nodeid");
		const char *name = settings_of_node(settings, i, "name");

		if (name == NULL)
			name = settings_of_node(settings, i, "ring0_addr");
		if (id == NULL || name == NULL)
			continue;
		node->id = strtol(id, NULL, 10);
		snprintf(node->name, sizeof(node->name), "%.63s", name);
	}
}

/* Finds a new node that has the node id of a removed one.  Pacemaker identifies
 * nodes by their id, and uses the removed node's name for it. */
static void
find_mistaken(const struct settings *settings, struct check_corosync *corosync)
{
	static struct known_nodes known;
	struct moment deadline = moment_after(moment_now(), TOOL_MS);

	if (!pacemaker_known_nodes(&known, deadline, NULL))
		return;
	for (unsigned node = 0; node < corosync->nnodes; node++) {
		const char *name = settings_of_node(settings, node, "name");
		const char *id = settings_of_node(settings, node, "nodeid");
		const struct known_node *other =
		    id == NULL ? NULL
			       : pacemaker_node_by_id(
				     &known, (uint32_t)strtoul(id, NULL, 10));

		if (name == NULL || other == NULL ||
		    strcasecmp(other->name, name) == 0)
			continue;
		snprintf(corosync->mistaken, sizeof(corosync->mistaken),
		    "%.63s", name);
		snprintf(corosync->mistaken_for, sizeof(corosync->mistaken_for),
		    "%.63s", other->name);
	}
}

/* Copies the first number of votes that is not 1. */
static void
find_votes(const struct settings *settings, unsigned nnodes, char ret_votes[8])
{
	ret_votes[0] = '\0';
	for (unsigned node = 0; node < nnodes && ret_votes[0] == '\0'; node++) {
		const char *votes =
		    settings_of_node(settings, node, "quorum_votes");

		if (votes != NULL && strcmp(votes, "1") != 0)
			snprintf(ret_votes, 8, "%.7s", votes);
	}
}

/* Finds the error with which corosync would refuse its configuration at the
 * next start. */
static void
test_file(struct why *ret_refusal)
{
	static const char *const argv[] = { "corosync", "-t", NULL };
	static struct run tool;
	struct why why;
	char words[WHY_MAX / 2];

	if (!tool_run(argv, &tool, &why) && tool.exit_status > 0 &&
	    quorum_cause_find(tool.output, words, sizeof(words)))
		why_set(ret_refusal, "%s", words);
}

static void
list_addresses(const struct settings *settings, struct check_corosync *corosync)
{
	for (unsigned node = 0; node < corosync->nnodes; node++)
		for (unsigned link = 0; link < CONFIG_ADDRESSES_MAX; link++) {
			size_t n = strlen(corosync->addresses);
			const char *address;
			char key[24];

			snprintf(key, sizeof(key), "ring%u_addr", link);
			address = settings_of_node(settings, node, key);
			if (address != NULL)
				snprintf(corosync->addresses + n,
				    sizeof(corosync->addresses) - n, " %s",
				    address);
		}
}

static void
fill_timings(const struct settings *settings, struct check_corosync *corosync)
{
	static struct settings file;
	const struct settings *stored = settings_read(&file) ? &file : settings;

	corosync->token_ms = tolerance_settings_token_ms(settings);
	corosync->consensus_ms = tolerance_settings_consensus_ms(settings);
	corosync->complete_s = tolerance_settings_complete_s(settings);
	corosync->file_tolerance_s = tolerance_settings_seconds(stored);
	corosync->file_complete_s = tolerance_settings_complete_s(stored);
	corosync->device_timeout_ms =
	    settings_number(settings, "quorum.device.timeout", DEVICE_MS);
	corosync->sync_timeout_ms = settings_number(
	    settings, "quorum.device.sync_timeout", SYNC_TIMEOUT_MS);
}

/* These values are known only while corosync runs. */
static void
fill_loss_limits(
    const struct settings *settings, struct check_corosync *corosync)
{
	corosync->retransmits = settings_number(settings,
	    "runtime.config.totem.token_retransmits_before_loss_const", 0);
	corosync->ping_interval_ms = settings_number(
	    settings, "runtime.config.totem.interface.0.knet_ping_interval", 0);
	corosync->ping_timeout_ms = settings_number(
	    settings, "runtime.config.totem.interface.0.knet_ping_timeout", 0);
}

static void
fill_quorum(const struct settings *settings, struct check_corosync *corosync)
{
	const char *model = settings_find(settings, "quorum.device.model");
	long wait = settings_number(settings, "quorum.wait_for_all", -1);

	corosync->two_node =
	    settings_number(settings, "quorum.two_node", 0) != 0;
	corosync->auto_tie_breaker =
	    settings_number(settings, "quorum.auto_tie_breaker", 0) != 0;
	corosync->last_man_standing =
	    settings_number(settings, "quorum.last_man_standing", 0) != 0;
	corosync->allow_downscale =
	    settings_number(settings, "quorum.allow_downscale", 0) != 0;
	corosync->wait_for_all = wait < 0   ? KNOWN_NOT
				 : wait > 0 ? KNOWN_YES
					    : KNOWN_NO;
	corosync->has_provider =
	    settings_find(settings, "quorum.provider") != NULL;
	find_votes(settings, corosync->nnodes, corosync->votes);
	corosync->expected_votes =
	    settings_number(settings, "quorum.expected_votes", 0);
	corosync->device_votes =
	    settings_number(settings, "quorum.device.votes", -1);
	snprintf(corosync->device, sizeof(corosync->device), "%.31s",
	    model == NULL ? "" : model);
}

static void
fill_gateway(const struct settings *settings, struct check_corosync *corosync)
{
	const char *address = settings_find(settings, GATEWAY "address");
	const char *relay = settings_find(settings, GATEWAY "relay");
	static struct config config;

	snprintf(corosync->gateways, sizeof(corosync->gateways), "%s",
	    address != NULL ? address : "");
	snprintf(corosync->relay, sizeof(corosync->relay), "%.15s",
	    relay != NULL ? relay : "");
	config.nrows = 0;
	for (size_t i = 0; i < settings->n; i++) {
		const struct setting *setting = &settings->list[i];
		struct config_row *row = &config.rows[config.nrows];

		if (strncmp(setting->name, GATEWAY, strlen(GATEWAY)) != 0 ||
		    config.nrows == CONFIG_ROWS_MAX)
			continue;
		snprintf(row->name, sizeof(row->name), "%.63s",
		    setting->name + strlen(GATEWAY));
		snprintf(row->value, sizeof(row->value), "%s", setting->value);
		config.nrows++;
	}
	gateway_words(&config, &corosync->objection, &corosync->hint);
}

void
observe_corosync(struct check_corosync *ret_corosync)
{
	static struct settings settings;
	const char *cipher, *secauth;

	memset(ret_corosync, 0, sizeof(*ret_corosync));
	if (access(COROSYNC_CONF, R_OK) == 0)
		test_file(&ret_corosync->refusal);
	ret_corosync->runs = read_cmap(&settings, &ret_corosync->is_late);
	ret_corosync->is_known = ret_corosync->runs || settings_read(&settings);
	if (!ret_corosync->is_known)
		return;
	ret_corosync->nnodes = settings_nodes(&settings);
	ret_corosync->nlinks = settings_links(&settings);
	ret_corosync->nnameless =
	    count_nameless(&settings, ret_corosync->nnodes);
	if (ret_corosync->runs)
		find_mistaken(&settings, ret_corosync);
	list_nodes(&settings, ret_corosync);
	list_addresses(&settings, ret_corosync);
	fill_timings(&settings, ret_corosync);
	fill_loss_limits(&settings, ret_corosync);
	fill_quorum(&settings, ret_corosync);
	ret_corosync->sbd_watchdog_s = sbd_watchdog_s();
	if (strcmp(ret_corosync->device, "gateway") == 0)
		fill_gateway(&settings, ret_corosync);
	cipher = settings_find(&settings, "totem.crypto_cipher");
	secauth = settings_find(&settings, "totem.secauth");
	ret_corosync->is_encrypted =
	    cipher != NULL ? strcmp(cipher, "none") != 0
			   : secauth != NULL && strcmp(secauth, "on") == 0;
}
