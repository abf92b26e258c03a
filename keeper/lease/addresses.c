/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/addresses.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "lib/background_task.h"
#include "lib/fnv1a.h"
#include "lib/log.h"
#include "lib/own_files.h"
#include "lib/run.h"
#include "lib/why.h"

#define FILE_NAME "addresses"
/* Lines of an address and its database. Earlier releases read only the other
 * file. */
#define DATABASES_NAME "address-databases"
#define DATABASE_MAX   64
#define DROP_MS        5000
#define PROMISE_MS     20000 /* how long an agent may take to add it */
#define CHECK_MS       1000

struct held {
	char address[ADDRESS_MAX]; /* "": unused entry */
	char database[DATABASE_MAX];
	bool is_being_dropped;
	struct moment since;
};

static struct {
	const char *directory;
	struct held held[ADDRESSES_MAX];
	struct moment checked_at;
	struct background_task dropper, expeller;
	/* The host's addresses when the keeper started. */
	struct ifaddrs *former;
} us;

static void
save_addresses(void)
{
	char text[ADDRESSES_MAX * ADDRESS_MAX] = "";
	size_t n = 0;

	if (us.directory == NULL)
		return;
	for (unsigned i = 0; i < ADDRESSES_MAX; i++)
		if (us.held[i].address[0] != '\0')
			n += (size_t)snprintf(text + n, sizeof(text) - n,
			    "%s\n", us.held[i].address);
	if (own_file_replace(us.directory, FILE_NAME, text, n) != 0)
		log_warning(
		    "cannot store the addresses of this node: a restarted keeper will not know them");
}

static void
save_databases(void)
{
	char text[ADDRESSES_MAX * (ADDRESS_MAX + DATABASE_MAX) + 1] = "";
	size_t n = 0;

	for (unsigned i = 0; i < ADDRESSES_MAX; i++)
		if (us.held[i].database[0] != '\0')
			n += (size_t)snprintf(text + n, sizeof(text) - n,
			    "%s %s\n", us.held[i].address, us.held[i].database);
	if (us.directory != NULL &&
	    own_file_replace(us.directory, DATABASES_NAME, text, n) != 0)
		log_warning(
		    "cannot store the databases of this node's addresses");
}

static struct held *
find_held(const char *address)
{
	for (unsigned i = 0; i < ADDRESSES_MAX; i++)
		if (strcmp(us.held[i].address, address) == 0)
			return &us.held[i];
	return NULL;
}

static void
load_databases(void)
{
	char text[ADDRESSES_MAX * (ADDRESS_MAX + DATABASE_MAX) + 1], *rest;
	char address[ADDRESS_MAX], database[DATABASE_MAX];

	if (small_file_read(us.directory, DATABASES_NAME, text, sizeof(text)) <
	    0)
		return;
	for (const char *line = strtok_r(text, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		struct held *held =
		    sscanf(line, "%63s %63s", address, database) == 2
			? find_held(address)
			: NULL;

		if (held != NULL)
			strcpy(held->database, database);
	}
}

void
addresses_init(const char *directory)
{
	char text[ADDRESSES_MAX * ADDRESS_MAX], *line, *rest;
	unsigned n = 0;

	if (us.former != NULL)
		freeifaddrs(us.former);
	memset(&us, 0, sizeof(us));
	us.directory = directory;
	if (getifaddrs(&us.former) != 0)
		us.former = NULL;
	if (directory == NULL ||
	    small_file_read(directory, FILE_NAME, text, sizeof(text)) < 0)
		return;
	for (line = strtok_r(text, "\n", &rest);
	     line != NULL && n < ADDRESSES_MAX;
	     line = strtok_r(NULL, "\n", &rest))
		if (strlen(line) < ADDRESS_MAX)
			snprintf(
			    us.held[n++].address, ADDRESS_MAX, "%.63s", line);
	load_databases();
}

bool
addresses_hold(const char *address, struct moment now)
{
	struct held *held = find_held(address);

	if (address[0] == '\0')
		return false;
	if (held == NULL)
		held = find_held("");
	if (held == NULL)
		return false;
	held->since = now;
	if (held->address[0] != '\0')
		return true;
	snprintf(held->address, sizeof(held->address), "%.63s", address);
	save_addresses();
	return true;
}

void
addresses_assign(const char *address, const char *database)
{
	struct held *held = address[0] == '\0' ? NULL : find_held(address);

	if (held == NULL || strcmp(held->database, database) == 0)
		return;
	snprintf(held->database, sizeof(held->database), "%.63s", database);
	save_databases();
}

void
addresses_leave(const char *address)
{
	struct held *held = address[0] == '\0' ? NULL : find_held(address);

	if (held == NULL)
		return;
	addresses_assign(address, "");
	memset(held, 0, sizeof(*held));
	save_addresses();
}

static bool
is_same(const struct sockaddr *on, const char *address)
{
	char text[INET6_ADDRSTRLEN] = "";
	const void *bytes;

	if (on == NULL)
		return false;
	if (on->sa_family == AF_INET)
		bytes =
		    &((const struct sockaddr_in *)(const void *)on)->sin_addr;
	else if (on->sa_family == AF_INET6)
		bytes =
		    &((const struct sockaddr_in6 *)(const void *)on)->sin6_addr;
	else
		return false;
	return inet_ntop(on->sa_family, bytes, text, sizeof(text)) != NULL &&
	       strcmp(text, address) == 0;
}

static bool
is_on(const struct ifaddrs *all, const char *address)
{
	for (; all != NULL; all = all->ifa_next)
		if (is_same(all->ifa_addr, address))
			return true;
	return false;
}

void
addresses_tick(struct moment now)
{
	struct ifaddrs *all;

	if (!addresses_any() ||
	    moment_between_ms(us.checked_at, now) < CHECK_MS ||
	    getifaddrs(&all) != 0)
		return;
	us.checked_at = now;
	for (unsigned i = 0; i < ADDRESSES_MAX; i++) {
		struct held *held = &us.held[i];

		if (held->address[0] == '\0' ||
		    moment_between_ms(held->since, now) < PROMISE_MS ||
		    is_on(all, held->address))
			continue;
		log_info("%s is no longer on this node", held->address);
		addresses_leave(held->address);
	}
	freeifaddrs(all);
}

bool
addresses_strays(const char *address)
{
	struct ifaddrs *all;
	bool is_here;

	if (address[0] == '\0' || find_held(address) != NULL ||
	    getifaddrs(&all) != 0)
		return false;
	/* If an administrator configures a host's own address by mistake, it
	 * must not be removed. */
	is_here = is_on(all, address) && !is_on(us.former, address);
	freeifaddrs(all);
	return is_here;
}

bool
addresses_any(void)
{
	for (unsigned i = 0; i < ADDRESSES_MAX; i++)
		if (us.held[i].address[0] != '\0')
			return true;
	return false;
}

/* If two addresses have the same hash, nodes only wait unnecessarily. */
uint32_t
addresses_hash(const char *address)
{
	return fnv1a(address);
}

unsigned
addresses_hashes(uint32_t ret_hashes[ADDRESSES_MAX])
{
	unsigned n = 0;

	for (unsigned i = 0; i < ADDRESSES_MAX; i++)
		if (us.held[i].address[0] != '\0')
			ret_hashes[n++] = addresses_hash(us.held[i].address);
	return n;
}

static bool
drop_one(const char *address)
{
	static struct run vip;
	static const char *const argv[] = { VIP_PROGRAM, "stop", NULL };
	char ip[ADDRESS_MAX + 16];
	/* database=none: remove the address at once, without waiting for a
	 * primary. */
	const char *env[] = { ip, "OCF_RESKEY_database=none",
		"PATH=/usr/sbin:/usr/bin:/sbin:/bin",
		"OCF_RESOURCE_INSTANCE=vip", "OCF_ROOT=/usr/lib/ocf",
		"OCF_RESKEY_CRM_meta_timeout=4000", NULL };
	struct why why = { "" };

	snprintf(ip, sizeof(ip), "OCF_RESKEY_ip=%s", address);
	memset(&vip, 0, sizeof(vip));
	vip.argv = argv;
	vip.env = env;
	vip.deadline = moment_after(moment_now(), DROP_MS);
	if (run(&vip, &why))
		return true;
	log_error("%s cannot be removed from this node: %s", address, why.text);
	return false;
}

static bool
drop_all(const void *subject)
{
	const struct held *held = subject;
	bool all = true;

	for (unsigned i = 0; i < ADDRESSES_MAX; i++)
		if (held[i].is_being_dropped)
			all &= drop_one(held[i].address);
	return all;
}

static void
on_dropped(void *context)
{
	(void)context;
	if (!us.dropper.is_done)
		return;
	for (unsigned i = 0; i < ADDRESSES_MAX; i++)
		if (us.held[i].is_being_dropped)
			addresses_leave(us.held[i].address);
}

void
addresses_drop(const char *reason, bool (*may_stay)(const char *database))
{
	bool any = false;

	if (background_task_is_under_way(&us.dropper))
		return;
	for (unsigned i = 0; i < ADDRESSES_MAX; i++) {
		struct held *held = &us.held[i];

		held->is_being_dropped =
		    held->address[0] != '\0' &&
		    (may_stay == NULL || !may_stay(held->database));
		any |= held->is_being_dropped;
	}
	if (!any)
		return;
	log_error("the clients' addresses are removed: %s", reason);
	background_task_begin(&us.dropper, drop_all, us.held, on_dropped, NULL);
}

bool
addresses_are_dropped(void)
{
	return background_task_is_under_way(&us.dropper);
}

static bool
expel_one(const void *subject)
{
	return drop_one(subject);
}

void
addresses_expel(const char *address)
{
	if (background_task_is_under_way(&us.expeller))
		return;
	log_error(
	    "%s is on this node but is assigned to another: it is removed",
	    address);
	background_task_begin(&us.expeller, expel_one, address, NULL, NULL);
}

#define TRACES_MAX 32
#define TRACE_MS   10000

static struct trace {
	uint32_t hash;
	struct moment seen; /* 0: unused entry */
} traces[TRACES_MAX];

/* Returns the entry for this address, or the oldest one. */
static struct trace *
trace_slot(uint32_t hash)
{
	struct trace *oldest = &traces[0];

	for (unsigned i = 0; i < TRACES_MAX; i++) {
		if (traces[i].seen.ms != 0 && traces[i].hash == hash)
			return &traces[i];
		if (traces[i].seen.ms < oldest->seen.ms)
			oldest = &traces[i];
	}
	return oldest;
}

void
addresses_note_recent(
    const uint32_t *hashes, unsigned nhashes, struct moment now)
{
	for (unsigned i = 0; i < nhashes; i++)
		*trace_slot(hashes[i]) = (struct trace){ hashes[i], now };
}

bool
addresses_is_recent(const char *address, struct moment now)
{
	uint32_t hash = addresses_hash(address);

	for (unsigned i = 0; i < TRACES_MAX; i++)
		if (traces[i].seen.ms != 0 && traces[i].hash == hash)
			return moment_between_ms(traces[i].seen, now) <
			       TRACE_MS;
	return false;
}
