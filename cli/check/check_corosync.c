/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_corosync.h"

#include <stdio.h>
#include <stdlib.h>
#include <strings.h>
#include <unistd.h>

#include "cli/check/check_facts.h"
#include "cli/cluster/declaration.h"
#include "cli/items.h"
#include "cli/tool.h"
#include "cpg/decide_device_votes.h"
#include "lib/array.h"
#include "lib/proc_table.h"
#include "lib/run.h"
#include "lib/shell_words.h"
#include "lib/text.h"
#include "links/config.h"
#include "ocf/pacemaker.h"
#include "protocol/properties.h"
#include "quorumd/setting.h"

#define SBD_DEFAULT_S 5
#define SBD_VARIABLE  "SBD_WATCHDOG_TIMEOUT="

unsigned
corosync_parse_sbd_timeout_s(const char *text)
{
	g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
	unsigned found = 0;

	/* As in a shell, the last assignment counts. */
	for (char **line = lines; *line != NULL; line++)
		if (g_str_has_prefix(g_strchug(*line), SBD_VARIABLE)) {
			const char *value = *line + strlen(SBD_VARIABLE);

			found = (unsigned)strtoul(
			    value + strspn(value, "\"'"), NULL, 10);
		}
	return found;
}

unsigned
corosync_sbd_timeout_s(void)
{
	unsigned found;

	if (!proc_daemon_runs("sbd", NULL))
		return 0;
	found = corosync_parse_sbd_timeout_s(
	    host_read_file("/etc/sysconfig", "sbd"));
	if (found == 0)
		found = corosync_parse_sbd_timeout_s(
		    host_read_file("/etc/default", "sbd"));
	return found != 0 ? found : SBD_DEFAULT_S;
}

void
check_gateway_section(
    const struct config *rows, struct why *ret_error, struct why *ret_hint)
{
	static struct config config;
	static struct setting setting;

	/*
	 * Fill in valid values for all settings outside of the gateway's
	 * section, so that only that section is tested. decide_check_corosync()
	 * checks their real values.
	 */
	config = *rows;
	config.has_device = true;
	config.device_votes = 1;
	config.nnodes = 1;
	config.nodes[0].votes = 1;
	config.sync_timeout_ms = 2000;
	setting_read(&config, &setting);
	*ret_error = setting.error;
	*ret_hint = setting.warning;
}

#define SYNC_TIMEOUT_MS 30000 /* corosync's default */
#define GATEWAY         "quorum.device.gateway."

/*
 * Finds a new node that has the node id of a removed one. Pacemaker identifies
 * nodes by their id, so it gives the new node the removed node's name.
 */
static void
find_mistaken(struct check_corosync *corosync)
{
	const struct settings *settings = &corosync->settings;
	static struct known_nodes known;

	if (!pacemaker_known_nodes(&known, moment_in(TOOL_MS), NULL))
		return;
	for (unsigned i = 0; i < corosync->nnodes; i++) {
		const char *name = settings_of_node(settings, i, "name");
		const uint32_t id = settings_node_id(settings, i);
		const struct known_node *other =
		    pacemaker_node_by_id(&known, id);

		if (name == NULL || id == 0 || other == NULL ||
		    strcasecmp(other->name, name) == 0)
			continue;
		g_strlcpy(corosync->mistaken, name, sizeof(corosync->mistaken));
		g_strlcpy(corosync->mistaken_for, other->name,
		    sizeof(corosync->mistaken_for));
	}
}

/* Finds the error with which corosync would refuse its configuration at the
 * next start. */
static void
test_file(struct why *ret_refusal)
{
	static struct run tool;
	char message[WHY_MAX / 2];

	if (!tool_run(TEXT_LIST("corosync", "-t"), &tool, NULL) &&
	    tool.exit_status > 0 &&
	    corosync_find_error(tool.output, message, sizeof(message)))
		why_set(ret_refusal, "%s", message);
}

static void
fill_gateway(struct check_corosync *corosync)
{
	const struct settings *settings = &corosync->settings;
	static struct config config;

	corosync->is_single = declaration_of(settings).is_single;
	config.nrows = 0;
	EACH_OF (setting, settings->list, settings->n) {
		struct config_row *row = &config.rows[config.nrows];

		if (!text_starts(setting->name, GATEWAY) ||
		    config.nrows == CONFIG_ROWS_MAX)
			continue;
		TEXT_FORMAT(
		    row->name, "%.63s", setting->name + strlen(GATEWAY));
		TEXT_COPY(row->value, setting->value);
		config.nrows++;
	}
	check_gateway_section(
	    &config, &corosync->section_error, &corosync->hint);
}

void
check_observe_corosync(struct check_corosync *corosync)
{
	static const char *const argv[] = { "corosync-cmapctl", "totem.",
		"quorum.", "nodelist.", COROSYNC_RUNTIME, NULL };
	struct settings *settings = &corosync->settings;
	const struct settings *stored;
	static struct settings file;
	static struct run tool;

	memset(corosync, 0, sizeof(*corosync));
	if (access(COROSYNC_FILE, R_OK) == 0)
		test_file(&corosync->refusal);
	corosync->runs = tool_run(argv, &tool, NULL);
	corosync->is_late = tool.timed_out;
	stored = settings_read(&file) ? &file : settings;
	corosync->is_known = corosync->runs || stored == &file;
	if (!corosync->is_known)
		return;
	if (corosync->runs)
		settings_of_cmap(tool.output, settings);
	else
		*settings = file;
	corosync->nnodes = settings_nodes(settings);
	corosync->token_ms = settings_token_ms(settings);
	corosync->consensus_ms = settings_consensus_ms(settings);
	corosync->complete_s = settings_complete_tolerance_s(settings);
	corosync->file_tolerance_s = settings_tolerance_s(stored);
	corosync->file_complete_s = settings_complete_tolerance_s(stored);
	g_strlcpy(corosync->device,
	    settings_text(settings, "quorum.device.model"),
	    sizeof(corosync->device));
	corosync->device_votes =
	    settings_number(settings, "quorum.device.votes", -1);
	corosync->sync_timeout_ms = settings_number(
	    settings, "quorum.device.sync_timeout", SYNC_TIMEOUT_MS);
	corosync->sbd_watchdog_s = corosync_sbd_timeout_s();
	if (corosync->runs)
		find_mistaken(corosync);
	if (strcmp(corosync->device, "gateway") == 0)
		fill_gateway(corosync);
}

#define ANSWER_MS 15000

static bool
read_attribute(const char *node, const char *attribute,
    char ret_value[ATTRIBUTE_MAX], struct check_gateway *gateway)
{
	struct moment deadline = moment_in(ANSWER_MS);
	bool ok = pacemaker_get_attribute(node, attribute, ret_value, deadline);

	gateway->is_late |= !ok && moment_has_passed(deadline);
	return ok;
}

/*
 * Reads the node attributes that this node's quorum device daemon,
 * gaussha-quorumd, maintains.
 */
void
check_observe_gateway(struct check_gateway *ret_gateway)
{
	struct moment deadline = moment_in(ANSWER_MS);
	char node[NODE_NAME_MAX], value[ATTRIBUTE_MAX];

	memset(ret_gateway, 0, sizeof(*ret_gateway));
	if (!pacemaker_node_name(node, deadline, NULL)) {
		ret_gateway->is_late = moment_has_passed(deadline);
		return;
	}
	ret_gateway->is_published =
	    read_attribute(node, ATTRIBUTE_NAME_GATEWAY, value, ret_gateway) &&
	    sscanf(value, "%u", &ret_gateway->nanswering) == 1;
	if (read_attribute(node, ATTRIBUTE_NAME_RELAY, value, ret_gateway))
		TEXT_FORMAT(ret_gateway->relay, "%.23s", value);
}

bool
decide_sbd_allows(unsigned watchdog_s, long sync_timeout_ms, struct why *why)
{
	if (watchdog_s == 0 || (long)watchdog_s * 1000 > sync_timeout_ms)
		return true;
	return why_fail(why,
	    "SBD resets a node without quorum after %u s (SBD_WATCHDOG_TIMEOUT), but corosync waits up to %ld ms (sync_timeout) for the quorum device",
	    watchdog_s, sync_timeout_ms);
}

static const char subject[] = "corosync";

#define SYNC_TIMEOUT_MAX 3000

/* Corosync should tolerate at least this many consecutive losses of the token,
 * or of a link's pings. */
#define RETRANSMITS_MIN 10
#define PINGS_MIN       4

static bool
has_device(const struct check_corosync *corosync)
{
	return corosync->device[0] != '\0';
}

static bool
has_gateway(const struct check_corosync *corosync)
{
	return strcmp(corosync->device, "gateway") == 0;
}

static bool
lacks_node(const struct check_facts *facts)
{
	EACH_OF (database, facts->databases, facts->cluster.cib.ndatabases)
		if (database->npeers - database->region.npeers >=
		    facts->corosync.nnodes)
			return true;
	return false;
}

void
decide_check_corosync_prefer_node(
    const struct check_facts *facts, struct finding *finding)
{
	if (finding == NULL || facts->corosync.nnodes == 0 ||
	    !lacks_node(facts))
		return;
	findings_set_remedy(finding,
	    "gaussha add NODE=ADDRESS --apply   # if no node is to be added: %s",
	    FORMATTED("%s", finding->remedy));
}

/* pcs removes two_node when it adds the third node. */
bool
decide_check_corosync_awaits_node(const struct check_facts *facts)
{
	const struct check_corosync *corosync = &facts->corosync;

	return corosync->nnodes == 2 && !has_device(corosync) &&
	       lacks_node(facts);
}

/* Reports a cluster that has an even number of nodes but no quorum device. */
static void
report_no_device(const struct check_facts *facts, struct findings *findings)
{
	unsigned nnodes = facts->corosync.nnodes;
	struct finding *finding;

	if (decide_check_corosync_awaits_node(facts))
		finding = findings_raise(findings, FINDING_NODE_AWAITED,
		    subject,
		    "2 nodes and no quorum device, but replconninfo names a third node: the cluster tolerates no failure until that node is added");
	else
		finding = findings_raise(findings,
		    nnodes == 2 ? FINDING_PAIR_WITHOUT_DEVICE
				: FINDING_EVEN_WITHOUT_DEVICE,
		    subject,
		    "%u nodes and no quorum device: half of them stop when the other half fails",
		    nnodes);
	findings_set_remedy(finding, "gaussha quorum enable --gateway ADDRESS");
	decide_check_corosync_prefer_node(facts, finding);
}

/* Returns the first quorum_votes other than 1, or "". */
static const char *
find_odd_votes(const struct settings *settings)
{
	for (unsigned i = 0; i < settings_nodes(settings); i++) {
		const char *votes =
		    settings_of_node(settings, i, "quorum_votes");

		if (votes != NULL && strcmp(votes, "1") != 0)
			return votes;
	}
	return "";
}

/* Checks the features of votequorum that Corosync reads only when it starts. */
static void
check_features(const struct settings *settings, struct findings *findings)
{
	static const char *const names[] = { "auto_tie_breaker",
		"last_man_standing", "allow_downscale", NULL };

	for (const char *const *name = names; *name != NULL; name++)
		if (settings_number(
			settings, FORMATTED("quorum.%s", *name), 0) != 0)
			findings_set_remedy(
			    findings_raise(findings, FINDING_QUORUM_OPTION,
				subject,
				"%s lets two parts of a cluster be quorate at the same time: a node that is alone must not continue",
				*name),
			    "in /etc/corosync/corosync.conf, quorum: remove %s; then pcs cluster sync; when the service may be interrupted: pcs cluster stop --all && pcs cluster start --all",
			    *name);
}

static void
check_votes(const struct check_facts *facts, struct findings *findings)
{
	const struct check_corosync *corosync = &facts->corosync;
	const struct settings *settings = &corosync->settings;
	const char *votes = find_odd_votes(settings);
	long expected = settings_number(settings, "quorum.expected_votes", 0);
	long device = !has_device(corosync)        ? 0
		      : corosync->device_votes < 0 ? 1
						   : corosync->device_votes;
	const struct finding_rule rules[] = {
		/* Corosync applies two_node: 0 immediately; some versions would
		   not notice if the line were removed instead. */
		{ settings_number(settings, "quorum.two_node", 0) != 0 &&
			!decide_check_corosync_awaits_node(facts),
		    FINDING_QUORUM_OPTION,
		    _("two_node lets two parts of a cluster be quorate at the same time: a node that is alone must not continue"),
		    _("in /etc/corosync/corosync.conf, quorum: two_node: 0; then pcs cluster sync && pcs cluster reload corosync") },
		{ settings_find(settings, "quorum.provider") == NULL,
		    FINDING_NO_VOTE_PROVIDER,
		    _("it counts no votes: no node has quorum, and nothing is started"),
		    _("in /etc/corosync/corosync.conf, quorum: provider: corosync_votequorum; then pcs cluster sync && pcs cluster stop --all && pcs cluster start --all") },
		/* The keepers and gaussha-quorumd assume one vote for each
		   node. */
		{ votes[0] != '\0', FINDING_NODE_VOTES,
		    RULE_TEXT(
			"a node has %s votes instead of one: without it the others may have no quorum",
			votes),
		    _("in /etc/corosync/corosync.conf, nodelist: remove quorum_votes; then pcs cluster sync && pcs cluster reload corosync") },
	};
	const struct finding_rule total[] = {
		/* It may have been set before the quorum device was added.
		   Corosync counts the votes in nodelist itself. */
		{ expected != 0 && expected < (long)corosync->nnodes + device,
		    FINDING_EXPECTED_VOTES,
		    RULE_TEXT(
			"expected_votes is %ld, and the nodes%s have %ld votes: %s",
			expected, device > 0 ? _(" and the quorum device") : "",
			(long)corosync->nnodes + device,
			device > 0 && expected - device < 2
			    ? _("corosync will not start again with it")
			    : _("less than a majority could be quorate")),
		    _("in /etc/corosync/corosync.conf, quorum: remove expected_votes; then pcs cluster sync && pcs cluster reload corosync") },
	};

	RULES_APPLY(rules, subject, findings);
	check_features(settings, findings);
	RULES_APPLY(total, subject, findings);
}

/* Sets the remedy to gaussha quorum enable, which corrects the votes and also
 * starts a device that is not running. */
static void
suggest_enable(const struct check_corosync *corosync, struct finding *finding)
{
	const char *given =
	    settings_text(&corosync->settings, GATEWAY "address");
	char gateways[REMEDY_MAX] = "ADDRESS";

	if (given[0] != '\0')
		(void)shell_words_quote(given, gateways, sizeof(gateways));
	findings_set_remedy(finding,
	    "gaussha quorum enable --gateway %s   # on every node; it sets votes: %u",
	    gateways, decide_device_votes(corosync->nnodes));
}

void
decide_check_corosync_prefer_votes(
    const struct check_facts *facts, struct finding *finding)
{
	const struct check_corosync *corosync = &facts->corosync;

	if (has_gateway(corosync) &&
	    decide_check_keeper_lacks_vote(&facts->keeper, corosync->nnodes) &&
	    corosync->device_votes >
		(long)decide_device_votes(corosync->nnodes))
		suggest_enable(corosync, finding);
}

static void
check_device_votes(const struct check_facts *facts, struct findings *findings)
{
	const struct check_corosync *corosync = &facts->corosync;
	long votes = (long)decide_device_votes(corosync->nnodes);
	struct finding *finding;

	if (corosync->device_votes == votes)
		return;
	finding = findings_raise(findings,
	    corosync->device_votes == 1 ? FINDING_DEVICE_SURPLUS_VOTE
					: FINDING_DEVICE_VOTES,
	    subject, "the quorum device has %s of votes for %u nodes%s",
	    corosync->device_votes < 0 ? _("no number") : _("a wrong number"),
	    corosync->nnodes,
	    corosync->device_votes < 0
		? _(": with the default, one node of four would be quorate")
		: "");
	suggest_enable(corosync, finding);
	if (corosync->device_votes ==
	    (long)decide_device_votes(corosync->nnodes + 1))
		decide_check_corosync_prefer_node(facts, finding);
}

/* Checks the settings of the quorum device, since votequorum's defaults do not
 * suit gaussha-quorumd. */
static void
check_device(const struct check_corosync *corosync, struct findings *findings)
{
	struct why why = { "" };
	const struct finding_rule rules[] = {
		{ corosync->sync_timeout_ms > SYNC_TIMEOUT_MAX,
		    FINDING_SYNC_TIMEOUT,
		    RULE_TEXT(
			"the cluster may pause for sync_timeout = %ld ms at every membership change, until the quorum device answers",
			corosync->sync_timeout_ms),
		    _("in /etc/corosync/corosync.conf, quorum, device: sync_timeout: 2000; then pcs cluster sync && pcs cluster reload corosync") },
		{ settings_number(
		      &corosync->settings, "quorum.wait_for_all", -1) != 0,
		    FINDING_WAIT_FOR_ALL,
		    _("wait_for_all is not set to 0: after a full stop a healthy majority would wait for every node"),
		    _("in /etc/corosync/corosync.conf, quorum: wait_for_all: 0; then pcs cluster sync && pcs cluster reload corosync") },
		{ !decide_sbd_allows(corosync->sbd_watchdog_s,
		      corosync->sync_timeout_ms, &why),
		    FINDING_SBD_TIMEOUT, why.text,
		    _("in /etc/sysconfig/sbd or /etc/default/sbd: SBD_WATCHDOG_TIMEOUT, or in /etc/corosync/corosync.conf, quorum, device: sync_timeout: 2000; on every node, then stop and start the cluster") },
		{ corosync->section_error.text[0] != '\0',
		    FINDING_DEVICE_INVALID,
		    RULE_TEXT(
			"the quorum device gives half of the nodes no vote: %s",
			corosync->section_error.text),
		    _("gaussha quorum enable --gateway ADDRESS  # on every node") },
		{ corosync->hint.text[0] != '\0', FINDING_DEVICE_HINT,
		    RULE_TEXT(
			"the quorum device warns: %s", corosync->hint.text),
		    NULL },
	};

	RULES_APPLY(rules, subject, findings);
}

static void
check_gateway(const struct check_facts *facts, struct findings *findings)
{
	const struct check_gateway *gateway = &facts->gateway;
	const char *relay = gateway->relay;
	const struct finding_rule answers[] = {
		{ gateway->is_late, FINDING_GATEWAY_UNKNOWN,
		    _("Pacemaker timed out: it is unknown whether the gateway answers"),
		    NULL },
		{ !gateway->is_published, FINDING_DEVICE_SILENT,
		    _("the quorum device (gaussha-quorumd) does not report whether the gateway answers"),
		    _("systemctl enable --now gaussha-quorumd; its log: journalctl -u gaussha-quorumd") },
		{ gateway->nanswering == 0, FINDING_GATEWAY_SILENT,
		    _("no gateway answers: a node that is left alone stops"),
		    _("ping it; or on every node gaussha quorum enable --gateway ADDRESS, with another") },
		{ true, RULE_PASSED,
		    RULE_TEXT("gateways that answer: %u", gateway->nanswering),
		    NULL },
	};
	const struct finding_rule relays[] = {
		{ strcmp(relay, "works") == 0, RULE_PASSED,
		    _("the gateway relays between the nodes"), NULL },
		{ relay[0] != '\0' && strcmp(relay, "not tried") != 0,
		    FINDING_GATEWAY_RELAY,
		    RULE_TEXT(
			"the gateway as a relay between the nodes: %s; so its declaration as a single device does not count, and writes wait if the standby of a pair is lost",
			relay),
		    _("let the gateway route packets back to the same network, or run gaussha quorum declare none") },
	};

	RULES_APPLY_FIRST(answers, subject, findings);
	/* The declaration of a single gateway counts only while that gateway
	 * relays messages between the nodes, in both directions. */
	if (facts->corosync.is_single && facts->corosync.nnodes % 2 == 0)
		RULES_APPLY_FIRST(relays, subject, findings);
}

/* If corosync.conf gives a node no name, Pacemaker uses its ring0_addr, unless
 * that is an IP address. */
static unsigned
count_nameless(const struct settings *settings)
{
	unsigned n = 0;

	for (unsigned i = 0; i < settings_nodes(settings); i++) {
		const char *address =
		    settings_of_node(settings, i, "ring0_addr");

		n += settings_of_node(settings, i, "name") == NULL &&
		     (address == NULL || items_is_ip(address));
	}
	return n;
}

/* How many lost packets Corosync tolerates is known only while it runs. */
static bool
suffers_from_loss(const struct settings *settings)
{
	long interval_ms = settings_number(
	    settings, COROSYNC_RUNTIME "interface.0.knet_ping_interval", 0);
	long timeout_ms = settings_number(
	    settings, COROSYNC_RUNTIME "interface.0.knet_ping_timeout", 0);
	long retransmits = settings_number(settings,
	    COROSYNC_RUNTIME "token_retransmits_before_loss_const", 0);

	return interval_ms > 0 && (retransmits < RETRANSMITS_MIN ||
				      timeout_ms < PINGS_MIN * interval_ms);
}

void
decide_check_corosync(
    const struct check_facts *facts, struct findings *findings)
{
	const struct check_corosync *corosync = &facts->corosync;
	const char *node = corosync->mistaken, *old = corosync->mistaken_for;
	const unsigned nnameless = count_nameless(&corosync->settings);
	const struct finding_rule file[] = {
		{ corosync->refusal.text[0] != '\0', FINDING_COROSYNC_INVALID,
		    RULE_TEXT("it will not start with its corosync.conf: %s",
			corosync->refusal.text),
		    _("corosync -t   # until it reports no error") },
		{ !corosync->is_known, FINDING_NO_CLUSTER,
		    _("this server belongs to no cluster, or /etc/corosync/corosync.conf cannot be read"),
		    _("gaussha create NODE...   # on one node; where a database with standbys already runs: gaussha adopt; to join a cluster: gaussha add, on one of its nodes") },
	};
	const struct finding_rule members[] = {
		{ corosync->is_late, FINDING_COROSYNC_SILENT,
		    _("corosync-cmapctl timed out: the host is busy, or corosync hangs"),
		    NULL },
		{ !corosync->is_late && !corosync->runs,
		    FINDING_COROSYNC_SILENT, _("it does not run here"),
		    CHECK_START_CLUSTER(facts) },
		{ nnameless > 0, FINDING_NAMELESS_NODES,
		    RULE_TEXT(
			"%u of %u nodes of corosync.conf have no name: fence_gaussha lists their addresses, which Pacemaker does not know, so they cannot be fenced",
			nnameless, corosync->nnodes),
		    _("in /etc/corosync/corosync.conf, nodelist, each node: name: as crm_node -l has it; then pcs cluster sync && pcs cluster reload corosync") },
		/* The keepers remove the old name once the new node has left.
		 */
		{ node[0] != '\0', FINDING_REUSED_NODE_ID,
		    RULE_TEXT(
			"%s has the node id of %s, which was removed, and Pacemaker takes it for %s: %s stays pending",
			node, old, old, node),
		    RULE_TEXT(
			"pcs cluster stop & sleep 2; pcs cluster kill; wait   # on %s; when crm_node -l does not show %s any more, on %s: pcs cluster start",
			node, old, node) },
	};
	const struct finding_rule links[] = {
		{ suffers_from_loss(&corosync->settings),
		    FINDING_PACKET_LOSS_TIMERS,
		    _("a network that loses packets, for example because of a bad cable, would interrupt the membership again and again, and with it the service"),
		    _("in /etc/corosync/corosync.conf, totem: link_mode: active; token_retransmits_before_loss_const: 10; interface { linknumber: 0; knet_ping_interval: 200; knet_ping_timeout: 800; knet_pong_count: 1 }, each on its own line; then pcs cluster sync && pcs cluster reload corosync") },
		{ settings_links(&corosync->settings) < 2, FINDING_SINGLE_LINK,
		    _("it has one link: when that network fails, so does the cluster"),
		    "pcs cluster link add NODE=ADDRESS..." },
		{ !settings_are_encrypted(&corosync->settings),
		    FINDING_COROSYNC_UNENCRYPTED,
		    _("it is not encrypted: any host that can send to its network can impersonate a keeper"),
		    "pcs cluster config update crypto cipher=aes256 hash=sha256" },
	};

	RULES_APPLY_FIRST(file, subject, findings);
	if (!corosync->is_known)
		return;
	RULES_APPLY(members, subject, findings);
	decide_check_tolerance(facts, findings);
	check_votes(facts, findings);
	if (has_gateway(corosync)) {
		check_device_votes(facts, findings);
		check_device(corosync, findings);
		if (corosync->runs && facts->cluster.is_there)
			check_gateway(facts, findings);
	} else if (!has_device(corosync) && corosync->nnodes % 2 == 0)
		report_no_device(facts, findings);
	RULES_APPLY(links, subject, findings);
}
