/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * request.c - asserts the layout of a request at compile time, and encodes its
 * extension.
 *
 * Programs of different GaussHA versions exchange these structs as raw bytes,
 * and registry.c stores the registration in the same form. Any change before
 * the extension needs a new REQUEST_VERSION, which older programs refuse.
 */
#include "protocol/request.h"

#include <stddef.h>
#include <string.h>

#define ASSERT_SIZE(type, size)                                                \
	_Static_assert(sizeof(type) == (size), "other releases need this size")
#define ASSERT_OFFSET(type, member, offset)                                    \
	_Static_assert(offsetof(type, member) == (offset),                     \
	    "other releases need this offset")

ASSERT_SIZE(struct request_sync_target, 16);
ASSERT_OFFSET(struct request_sync_target, zone, 0);
ASSERT_OFFSET(struct request_sync_target, wanted, 4);
ASSERT_OFFSET(struct request_sync_target, acks, 8);
ASSERT_OFFSET(struct request_sync_target, least, 12);

ASSERT_SIZE(struct request_registration, 2924);
ASSERT_OFFSET(struct request_registration, node, 0);
ASSERT_OFFSET(struct request_registration, datadir, 64);
ASSERT_OFFSET(struct request_registration, regions, 688);
ASSERT_OFFSET(struct request_registration, gausshome, 1088);
ASSERT_OFFSET(struct request_registration, replication_access, 1860);
ASSERT_OFFSET(struct request_registration, max_lag_bytes, 2108);
ASSERT_OFFSET(struct request_registration, port, 2112);
ASSERT_OFFSET(struct request_registration, watchdog, 2116);
ASSERT_OFFSET(struct request_registration, zone, 2244);
ASSERT_OFFSET(struct request_registration, zone_number, 2308);
ASSERT_OFFSET(struct request_registration, city_number, 2312);
ASSERT_OFFSET(struct request_registration, cascaded, 2316);
ASSERT_OFFSET(struct request_registration, full, 2317);
ASSERT_OFFSET(struct request_registration, preferences, 2318);
ASSERT_OFFSET(struct request_registration, read_only_at, 2319);
ASSERT_OFFSET(struct request_registration, ndatabases, 2320);
ASSERT_OFFSET(struct request_registration, revive_s, 2324);
ASSERT_OFFSET(struct request_registration, double_primary_s, 2328);
ASSERT_OFFSET(struct request_registration, gateway_s, 2332);
ASSERT_OFFSET(struct request_registration, sick, 2336);
ASSERT_OFFSET(struct request_registration, wants_build, 2592);
ASSERT_OFFSET(struct request_registration, metadatabase, 2593);
ASSERT_OFFSET(struct request_registration, disk_warning, 2849);
ASSERT_OFFSET(struct request_registration, local_access, 2850);
ASSERT_OFFSET(struct request_registration, wal_limit, 2851);
ASSERT_OFFSET(struct request_registration, sync_least, 2852);
ASSERT_OFFSET(struct request_registration, nsync_targets, 2856);
ASSERT_OFFSET(struct request_registration, sync_targets, 2860);

/*
 * These offsets hold on x86_64 and aarch64. Some 32-bit ABIs align int64_t to 4
 * bytes.
 */
#ifdef __LP64__
ASSERT_OFFSET(struct request, version, 0);
ASSERT_OFFSET(struct request, kind, 4);
ASSERT_OFFSET(struct request, database, 8);
ASSERT_OFFSET(struct request, registration, 72);
ASSERT_OFFSET(struct request, deadline_ms, 2996);
ASSERT_OFFSET(struct request, cause, 3000);
ASSERT_OFFSET(struct request, owner, 3000);
ASSERT_OFFSET(struct request, time_span, 3000);
ASSERT_OFFSET(struct request, remote_call, 3000);
ASSERT_OFFSET(struct request, foreign_host, 3000);
ASSERT_OFFSET(struct request, node, 3128);
ASSERT_OFFSET(struct request, action, 3192);
ASSERT_OFFSET(struct request, address, 3196);
ASSERT_OFFSET(struct request, fenced_at_s, 3264);
ASSERT_OFFSET(struct request, flag, 3272);
ASSERT_OFFSET(struct request, is_reload, 3273);
ASSERT_OFFSET(struct request, monitor_s, 3274);
ASSERT_OFFSET(struct request, vote, 3280);
ASSERT_OFFSET(struct request, occasion, 3488);
ASSERT_OFFSET(struct request, evidence, 3488);
ASSERT_OFFSET(struct request, extension, 3528);
#endif

/* Precedes each value in the extension. */
struct extension_entry {
	uint16_t tag, size;
};

/* Returns the offset of the entry with this tag.  If there is none, returns the
 * offset behind the last whole entry, and sets *ret_entry to zeros. */
static size_t
find_entry(const struct request *request, enum request_tag tag,
    struct extension_entry *ret_entry)
{
	size_t at = 0;

	while (at + sizeof(*ret_entry) <= REQUEST_EXTENSION_MAX) {
		size_t next;

		memcpy(ret_entry, request->extension + at, sizeof(*ret_entry));
		next = at + sizeof(*ret_entry) + ret_entry->size;
		if (ret_entry->tag == REQUEST_TAG_END ||
		    next > REQUEST_EXTENSION_MAX)
			break;
		if (ret_entry->tag == tag)
			return at;
		at = next;
	}
	*ret_entry = (struct extension_entry){ 0 };
	return at;
}

bool
request_extend(struct request *request, enum request_tag tag, const void *value,
    size_t size)
{
	struct extension_entry entry;
	size_t at = find_entry(request, REQUEST_TAG_END, &entry);

	if (size > REQUEST_EXTENSION_MAX ||
	    at + sizeof(entry) + size > REQUEST_EXTENSION_MAX)
		return false;
	entry = (struct extension_entry){ (uint16_t)tag, (uint16_t)size };
	memcpy(request->extension + at, &entry, sizeof(entry));
	memcpy(request->extension + at + sizeof(entry), value, size);
	return true;
}

bool
request_read_extension(const struct request *request, enum request_tag tag,
    void *ret_value, size_t size)
{
	struct extension_entry entry;
	size_t at = find_entry(request, tag, &entry);

	memset(ret_value, 0, size);
	if (entry.tag == REQUEST_TAG_END)
		return false;
	memcpy(ret_value, request->extension + at + sizeof(entry),
	    entry.size < size ? entry.size : size);
	return true;
}

size_t
request_used_size(const struct request *request)
{
	struct extension_entry entry;

	return offsetof(struct request, extension) +
	       find_entry(request, REQUEST_TAG_END, &entry);
}
