/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/prepare_observe.h"

#include <ctype.h>
#include <dlfcn.h>
#include <shadow.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/check/check_host.h"
#include "cli/check/check_watchdog.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/settings/listening.h"
#include "cli/setup/decide_prepare.h"
#include "cli/setup/former_records.h"
#include "cli/tool.h"
#include "gauss/instance.h"
#include "gauss/programs/server_sockets.h"
#include "lib/firewalld_sets.h"
#include "lib/proc_table.h"
#include "lib/run.h"
#include "lib/text.h"

#define ZONES_MAX (1024 * 1024)

static bool
has_unit(const char *name)
{
	return HOST_HAS("/usr/lib/systemd/system/%s.service", name) ||
	       HOST_HAS("/lib/systemd/system/%s.service", name) ||
	       HOST_HAS("/etc/systemd/system/%s.service", name);
}

static struct prepare_service
observe_service(const char *name)
{
	return (struct prepare_service){ name,
		HOST_SUCCEEDS("systemctl", "is-enabled", name) &&
		    HOST_SUCCEEDS("systemctl", "is-active", name) };
}

static void
observe_clock(struct prepare_facts *facts)
{
	facts->keeps_time =
	    proc_daemon_runs("systemd-timesyncd", "systemd-timesync") ||
	    proc_daemon_runs("ntpd", "ntp") ||
	    proc_daemon_runs("ntpd", "ntpsec");
	/* The order matters: Debian's unit is chrony, and systemctl enables no
	 * unit by an alias such as chronyd. */
	if (has_unit("chrony"))
		facts->clock = observe_service("chrony");
	else if (has_unit("chronyd"))
		facts->clock = observe_service("chronyd");
}

/*
 * Returns true if the text contains the item as a word. The item is a service's
 * name, or ports such as "15400-15405/tcp", of which only the first is searched
 * for.
 */
static bool
mentions(const char *text, const char *item)
{
	size_t n = isdigit((unsigned char)item[0]) ? strcspn(item, "-/")
						   : strlen(item);

	return host_matches(
	    FORMATTED(
		"(?<![[:alnum:]])\\Q%.*s\\E(?![[:alnum:]])", (int)n, item),
	    text);
}

/*
 * Returns true if firewalld's default zone has this item. kind is "service",
 * "port" or "rich-rule". Sets facts->firewall_error if firewall-cmd gives no
 * answer.
 */
static bool
query_zone(const char *kind, const char *item, bool is_permanent,
    struct prepare_facts *facts)
{
	static struct run tool;
	struct why why;
	const char *option = FORMATTED("--query-%s=%s", kind, item);

	if (facts->firewall_error.text[0] != '\0')
		return false;
	if (tool_run(is_permanent
			 ? TEXT_LIST("firewall-cmd", "--permanent", option)
			 : TEXT_LIST("firewall-cmd", option),
		&tool, &why))
		return true;
	if (tool.exit_status < 0)
		facts->firewall_error = why;
	return false;
}

/*
 * Returns true if the default zone of firewalld opens this service or port. If
 * it does not, but a rich rule or another zone names it, the administrator has
 * written rules for it, and facts->is_narrowed is set.
 */
static bool
is_open(const char *zones, const char *kind, const char *item,
    struct prepare_facts *facts)
{
	if (query_zone(kind, item, true, facts))
		return true;
	facts->is_narrowed |= mentions(zones, item);
	return false;
}

/*
 * Finds out whether firewalld's service for the cluster is open. Before a
 * server joins a cluster, that service must be open to nodes that the server
 * does not know yet. GaussHA's own rules for its address sets also name the
 * service, but do not count as the administrator's.
 */
static void
observe_cluster_service(const char *zones, struct prepare_facts *facts)
{
	facts->has_sets[0] = HOST_HAS(FIREWALLD_SET_FILE(FIREWALLD_SET_IPV4));
	facts->has_sets[1] = HOST_HAS(FIREWALLD_SET_FILE(FIREWALLD_SET_IPV6));
	facts->has_order = HOST_HAS(FIREWALLD_ORDER_FILE);
	facts->has_service_rules = query_zone("rich-rule",
	    FIREWALLD_SERVICE_RULE(FIREWALLD_SET_IPV6), true, facts);
	facts->opens_service = is_open(facts->has_service_rules ? "" : zones,
	    "service", FIREWALLD_SERVICE, facts);
	facts->is_open = facts->opens_service ||
			 (facts->has_service_rules && facts->has_cluster);
}

static void
observe_firewall(unsigned port, struct prepare_facts *facts)
{
	static char zones[ZONES_MAX];
	static struct run tool;
	const char *rule = PREPARE_RULE(FIREWALLD_SET_IPV6, port);
	struct why why;

	facts->has_firewall = proc_daemon_runs("firewalld", NULL);
	if (!facts->has_firewall)
		return;
	if (!tool_run_into(
		TEXT_LIST("firewall-cmd", "--permanent", "--list-all-zones"),
		moment_in(TOOL_MS), &tool, zones, sizeof(zones), &why)) {
		facts->firewall_error = why;
		return;
	}
	observe_cluster_service(zones, facts);
	facts->is_open &= is_open(zones, "port", "5415/udp", facts);
	/*
	 * Earlier GaussHA versions opened the database's whole range of ports.
	 */
	facts->admits_clients = facts->admits_nodes = query_zone("port",
	    FORMATTED("%u-%u/tcp", port, port + INSTANCE_PORTS_ABOVE), true,
	    facts);
	if (facts->admits_nodes)
		return;
	facts->admits_clients =
	    is_open(zones, "port", FORMATTED("%u/tcp", port), facts);
	facts->admits_nodes = query_zone("rich-rule", rule, true, facts);
	facts->lacks_reload =
	    facts->admits_nodes && !query_zone("rich-rule", rule, false, facts);
	facts->is_serving = sockets_have_other_listener(port, 1, (uid_t)-1);
}

static bool
has_password(const char *user)
{
	const struct spwd *entry = getspnam(user);

	return entry != NULL && entry->sp_pwdp[0] != '\0' &&
	       strchr("!*", entry->sp_pwdp[0]) == NULL;
}

typedef char *crypt_function(const char *password, const char *setting);

/* Loads crypt() at run time, because the version of libcrypt differs between
 * systems. */
static crypt_function *
find_crypt(void)
{
	void *library = dlopen("libcrypt.so.2", RTLD_NOW);

	if (library == NULL)
		library = dlopen("libcrypt.so.1", RTLD_NOW);
	return library == NULL ? NULL
			       : (crypt_function *)dlsym(library, "crypt");
}

bool
prepare_observe_same_password(const char *user, const char *password)
{
	const struct spwd *entry = getspnam(user);
	crypt_function *crypt_it = find_crypt();
	const char *hash;

	if (entry == NULL || crypt_it == NULL)
		return false;
	hash = crypt_it(password, entry->sp_pwdp);
	return hash != NULL && strcmp(hash, entry->sp_pwdp) == 0;
}

static void
try_programs(
    const char *gausshome, bool is_in_path, struct prepare_facts *facts)
{
	bool starts = gausshome[0] == '\0' ||
		      fitness_try_start(facts->owner, gausshome, &facts->trial);

	facts->release = facts->trial.release;
	if (starts && is_in_path)
		(void)fitness_try_start(facts->owner, "", &facts->trial);
}

void
prepare_observe_installed(struct prepare_facts *facts)
{
	try_programs(PREPARE_GAUSSHOME, true, facts);
}

/*
 * Sets directory_user if the database's owner cannot store data in
 * USUAL_DIRECTORY. The directory may belong to root, as a mount point does,
 * provided that the owner can write in a subdirectory.
 */
static void
observe_directory(uid_t uid, struct prepare_facts *facts)
{
	static const char writes[] =
	    "test -w " USUAL_DIRECTORY " || find " USUAL_DIRECTORY
	    "/ -maxdepth 1 -mindepth 1 -xtype d -writable | grep -q .";
	char user[ACCOUNT_NAME_MAX];

	host_name_user(uid, user);
	if (strcmp(user, facts->owner) != 0 &&
	    (!facts->has_owner ||
		!HOST_SUCCEEDS("su", "-", facts->owner, "-c", writes)))
		strcpy(facts->directory_user, user);
}

static void
observe_owner(const struct plan_host *local, struct prepare_facts *facts)
{
	struct account account;
	struct stat st;

	host_usual_owner(local->gausshome, facts->owner);
	facts->lacks_status_group = account_lacks_status_group(facts->owner);
	facts->has_owner = account_find_named(facts->owner, &account);
	facts->has_programs =
	    facts->has_owner && host_has_programs(facts->owner);
	if (access(FORMATTED("%s/bin/gs_initdb", local->gausshome), X_OK) == 0)
		strcpy(facts->gausshome, local->gausshome);
	facts->has_unpacked = HOST_HAS(PREPARE_UNPACKED);
	facts->has_directory = stat(USUAL_DIRECTORY, &st) == 0;
	facts->is_owner_sure =
	    strcmp(facts->owner, USUAL_OWNER) == 0 ||
	    (facts->has_directory && st.st_uid == account.uid);
	if (facts->has_directory)
		observe_directory(st.st_uid, facts);
	if (!facts->has_owner || !facts->is_owner_sure)
		return;
	facts->runs_server = proc_daemon_runs("gaussdb", facts->owner);
	try_programs(facts->gausshome, facts->has_programs, facts);
}

void
prepare_observe(unsigned port, struct prepare_facts *ret_facts)
{
	static struct plan_host local;

	memset(ret_facts, 0, sizeof(*ret_facts));
	ret_facts->is_debian = HOST_HAS("/etc/debian_version");
	host_observe_versions(FITNESS_VERSIONS_MS, ret_facts->programs);
	if (access("/usr/sbin/pcsd", X_OK) == 0)
		ret_facts->pcsd = observe_service("pcsd");
	observe_clock(ret_facts);
	ret_facts->profile_names_libraries =
	    host_root_profile_names_libraries();
	ret_facts->removes_ipc = host_removes_ipc();
	ret_facts->forbids_listening = !listening_is_allowed();
	ret_facts->has_example = host_has_debian_example();
	watchdog_observe_host(&ret_facts->watchdog);
	ret_facts->has_password = has_password("hacluster");
	plan_host_observe("", &local);
	ret_facts->has_cluster = local.has_cluster;
	(void)former_records_find(
	    &ret_facts->has_former_records, &ret_facts->records_error);
	observe_firewall(port, ret_facts);
	observe_owner(&local, ret_facts);
}
