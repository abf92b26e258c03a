/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Every release's messages and files can be read, and what is sent and written
 * today is what those releases read: tests/unit/compat/VERSION has their own
 * bytes.
 */
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "keeper/core/lease/addresses.h"
#include "keeper/features/history/export_request.h"
#include "keeper/services/sql/db_worker_main.h"
#include "links/secret.h"
#include "protocol/registry.h"
#include "protocol/request.h"
#include "protocol/requests.h"
#include "tests/unit/check.h"
#include "tests/unit/compat/samples.h"
#include "tests/unit/lone_keeper.h"

static struct keeper keeper;

static unsigned char bytes[SAMPLE_MAX], buf[SAMPLE_MAX];

/* The samples of one release. */
static const char *release;

static void
with_every_release(void (*check)(void))
{
	glob_t found;

	CHECK(IS_EQ(glob("tests/unit/compat/[0-9]*", 0, NULL, &found), 0) &&
	      IS_GE(found.gl_pathc, 2));
	for (size_t i = 0; i < found.gl_pathc; i++) {
		release = found.gl_pathv[i];
		check();
	}
	globfree(&found);
}

static size_t
read_file(const char *from, const char *name)
{
	char path[1024];
	size_t n = 0;
	FILE *file;

	snprintf(path, sizeof(path), "%s/%s", from, name);
	file = fopen(path, "r");
	if (file != NULL) {
		n = fread(bytes, 1, sizeof(bytes), file);
		fclose(file);
	}
	return n;
}

static bool
is_since(const char *version)
{
	return IS_GE(strverscmp(strrchr(release, '/') + 1, version), 0);
}

/* A release has no sample of what came after it. Of those before 0.8.0 only the
 * files are kept. */
static size_t
least_samples(void)
{
	return is_since("0.8.0")   ? 90
	       : is_since("0.7.0") ? 33
	       : is_since("0.6.0") ? 21
	       : is_since("0.5.0") ? 13
	       : is_since("0.4.8") ? 5
				   : 4;
}

static void
check_samples(void)
{
	size_t nfound = 0;

	for (size_t i = 0; i < SAMPLES_COUNT; i++) {
		const struct sample *sample = &samples[i];
		size_t n = read_file(release, sample->name);
		bool is_read = n > 0 && sample->repeat(bytes, n, buf) == n &&
			       memcmp(bytes, buf, n) == 0;
		bool is_written =
		    sample->write(buf) == n && memcmp(bytes, buf, n) == 0;

		if (n == 0)
			continue;
		nfound++;
		if (!is_read || !is_written)
			printf("%s/%s: %s\n", release, sample->name,
			    is_read ? "is written otherwise" : "is not read");
		CHECK(is_read && is_written);
	}
	CHECK_GE(nfound, least_samples());
}

static void
each_sample_is_read_whole_and_written_the_same(void)
{
	with_every_release(check_samples);
}

/* Includes those that no release has yet. */
static void
the_samples_of_the_next_release_are_read_whole(void)
{
	for (size_t i = 0; i < SAMPLES_COUNT; i++) {
		size_t n = samples[i].write(bytes);

		CHECK(IS_GT(n, 0) &&
		      IS_EQ(samples[i].repeat(bytes, n, buf), n) &&
		      IS_MEM(bytes, buf, n));
	}
}

/* The messages of the quorum device and of a link end with their code; all
 * others have theirs in the header. */
static size_t
grow_packet(const char *name, size_t n)
{
	static const unsigned char more[] = { 9, 0, 'm', 'o', 'r', 'e' };
	bool is_peer_message = strstr(name, "witness.packet") != NULL;
	bool is_link = strstr(name, "link.packet") != NULL;
	struct wire_out out = { bytes, sizeof(bytes), n, true };
	uint8_t key[SHA256_BYTES];

	if (is_peer_message || is_link)
		out.n -= SHA256_BYTES;
	for (size_t i = 0; i < sizeof(more); i++)
		wire_put(&out, more[i], 1);
	if (is_peer_message)
		secret_derive("secret", 6, SECRET_FOR_VOTES, key);
	else if (is_link)
		secret_derive("secret", 6, SECRET_FOR_LINKS, key);
	else
		return wire_end(&out);
	sha256_hmac(key, sizeof(key), bytes, out.n, bytes + out.n);
	return out.n + SHA256_BYTES;
}

static bool
ends_with(const char *name, const char *end)
{
	return IS_GE(strlen(name), strlen(end)) &&
	       IS_STR(name + strlen(name) - strlen(end), end);
}

/* Returns what a later release may append, or NULL if the sample must be sealed
 * again. */
static const char *
more_text(const char *name)
{
	if (ends_with(name, ".notice"))
		return " 9 more";
	if (ends_with(name, ".last-run") || ends_with(name, ".order") ||
	    ends_with(name, ".state"))
		return "more 9\n";
	if (ends_with(name, ".conf") || ends_with(name, ".params"))
		return "\nmore = 9\n";
	if (ends_with(name, "probe.packet") || ends_with(name, ".untried") ||
	    ends_with(name, ".ending") || ends_with(name, ".monitor-note"))
		return "padding";
	/* The wording of these is fixed. */
	return ends_with(name, ".cause") || ends_with(name, ".change") ||
		       ends_with(name, ".phases")
		   ? ""
		   : NULL;
}

static size_t
insert_text(size_t n, size_t at, const char *more)
{
	memmove(bytes + at + strlen(more), bytes + at, n - at);
	memcpy(bytes + at, more, strlen(more));
	return n + strlen(more);
}

static size_t
grow(const char *name, size_t n)
{
	const char *more = more_text(name);

	if (ends_with(name, ".envelope"))
		return insert_text(n, n - 1, ",\"more\":9");
	/* It may end with a sentence. */
	if (ends_with(name, ".property"))
		return insert_text(n, 0, "more=9 ");
	return more == NULL ? grow_packet(name, n) : insert_text(n, n, more);
}

/* check_samples() shows that these are also the bytes of the releases. */
static void
what_a_later_release_adds_is_skipped(void)
{
	static unsigned char plain[SAMPLE_MAX];

	for (size_t i = 0; i < SAMPLES_COUNT; i++) {
		const struct sample *sample = &samples[i];
		size_t n = sample->write(bytes);
		bool is_same;

		memcpy(plain, bytes, n);
		is_same =
		    sample->repeat(bytes, grow(sample->name, n), buf) == n &&
		    memcmp(plain, buf, n) == 0;
		if (!is_same)
			printf("%s: more is not skipped\n", sample->name);
		CHECK(is_same);
	}
}

static void
check_registered(
    const char *database, const struct request_registration *sample)
{
	static struct request_registration found;
	char fresh[] = "/tmp/gaussha-released-XXXXXX", name[32], path[80];
	size_t n;

	snprintf(name, sizeof(name), "%s.registered", database);
	registry_init(release);
	CHECK(registry_load(database, &found));
	CHECK(IS_MEM(&found, sample, sizeof(found)));
	CHECK(mkdtemp(fresh) != NULL);
	registry_init(fresh);
	registry_save(database, sample);
	n = read_file(fresh, name);
	memcpy(buf, bytes, n);
	CHECK(IS_GT(n, 0) && IS_EQ(read_file(release, name), n));
	CHECK(IS_MEM(buf, bytes, n));
	snprintf(path, sizeof(path), "%s/%s", fresh, name);
	CHECK_EQ(unlink(path), 0);
	snprintf(path, sizeof(path), "%s/%s.new", fresh, name);
	CHECK(IS_EQ(unlink(path), 0) && IS_EQ(rmdir(fresh), 0));
}

static void
check_registration(void)
{
	check_registered("db", &sample_registration);
	if (is_since("0.5.0"))
		check_registered("region", &sample_region_registration);
}

static void
a_keeper_finds_what_the_one_before_it_had_registered(void)
{
	with_every_release(check_registration);
}

static void
check_addresses(void)
{
	uint32_t marks[ADDRESSES_MAX];

	lone_keeper_init(&keeper, release);
	addresses_init(&keeper);
	CHECK_EQ(addresses_hashes(&keeper, marks), 2);
	CHECK_EQ(marks[0], addresses_hash("192.0.2.1"));
	CHECK_EQ(marks[1], addresses_hash("2001:db8::1"));
}

static void
a_keeper_finds_the_addresses_of_the_one_before_it(void)
{
	with_every_release(check_addresses);
}

/* 0.1.0 reads 511 bytes, and skips lines that it does not know. */
static void
check_state(void)
{
	struct saved_state_file file = { .fd = -1 }, largest = sample_memory;
	struct memory *memory = &largest.memory;
	size_t n = read_file(release, "db.state");

	bytes[n] = '\0';
	saved_state_parse((char *)bytes, &file);
	CHECK(IS_MEM(&file, &sample_memory, sizeof(file)));
	memory->slow = memory->builds = memory->hangs = memory->misplaced =
	    memory->restarts = memory->restarts_begun_s = memory->launched_s =
		memory->launched_before_s = memory->zone_read_s = 1000000000;
	memset(memory->zone, 'z', sizeof(memory->zone) - 1);
	largest.helper_begun = UINT64_MAX;
	CHECK_LT(saved_state_format(&largest, (char *)buf, sizeof(buf)), 512);
}

static void
an_action_finds_what_the_one_before_it_left(void)
{
	with_every_release(check_state);
}

static void
check_restore_mark(void)
{
	static struct restore_mark mark;
	size_t n = read_file(release, "gaussha.restored");

	if (!is_since("0.5.0"))
		return;
	CHECK(restore_mark_parse(sample_text(bytes, n), &mark));
	CHECK_EQ(mark.time_s, sample_restore_mark.time_s);
	CHECK_EQ(mark.term, sample_restore_mark.term);
	CHECK_STR(mark.origin, sample_restore_mark.origin);
}

static void
restored_data_keeps_its_mark(void)
{
	with_every_release(check_restore_mark);
}

static void
check_run_files(void)
{
	struct defect_file defects;

	if (!is_since("0.6.0"))
		return;
	defect_file_read(release, "db", &defects);
	CHECK(IS_MEM(&defects, &sample_defects, sizeof(defects)));
	CHECK_EQ(read_file(release, "lease"), sizeof(sample_handover));
	CHECK(IS_MEM(bytes, &sample_handover, sizeof(sample_handover)));
}

static void
a_keeper_finds_the_defects_and_the_lease_from_before_it(void)
{
	with_every_release(check_run_files);
}

/*
 * While a package is upgraded its programs are of two releases: these structs
 * grow at their end at most, and numbers are never given anew.
 */
#define OFFSET(type, member) #type "." #member, offsetof(type, member)
#define SIZE(type)           #type, sizeof(type)
static const struct {
	const char *name;
	size_t now, first;
} numbers[] = {
#ifdef __LP64__
	{ OFFSET(struct request_frame, extension), 3528 },
	{ OFFSET(struct request_frame, registration), 72 },
	{ OFFSET(struct request_frame, arguments), 2996 },
	{ SIZE(struct request_registration), 2924 },
	{ OFFSET(struct request_registration, sick), 2336 },
	{ OFFSET(struct request_registration, sync_least), 2852 },
	{ SIZE(struct answer), 1832 },
	{ OFFSET(struct answer, around), 528 },
	{ OFFSET(struct answer, qdevice), 1136 },
	{ OFFSET(struct answer, ntext), 1824 },
	{ OFFSET(struct db_worker_exec, nsilent), 16784 },
	{ OFFSET(struct db_worker_exec, node), 16524 },
	{ SIZE(struct db_worker_request), 1128 },
	{ "DB_WORKER_ANSWER_LEAST", DB_WORKER_ANSWER_LEAST, 4768 },
	{ SIZE(struct seen_server), 112 },
	{ SIZE(struct export_request), 36768 },
	{ OFFSET(struct export_request, parent), 16524 },
	{ SIZE(struct export_request_answer), 536 },
#endif
	{ "REQUEST_VERSION", REQUEST_VERSION, 11 },
	{ "REQUEST_REGISTER", REQUEST_REGISTER, 1 },
	{ "REQUEST_GRANT_ASK", REQUEST_GRANT_ASK, 5 },
	{ "REQUEST_HOLD", REQUEST_PAUSE, 8 },
	{ "REQUEST_REARM", REQUEST_REARM, 11 },
	{ "REQUEST_STATUS", REQUEST_STATUS, 12 },
	{ "REQUEST_STANDING", REQUEST_VOTE_STATUS, 14 },
	{ "REQUEST_FENCE", REQUEST_FENCE, 16 },
	{ "REQUEST_ADDRESS_TAKE", REQUEST_ADDRESS_ACQUIRE, 19 },
	{ "REQUEST_ADDRESS_CONFLICT", REQUEST_ADDRESS_CONFLICT, 21 },
	{ "REQUEST_SERVER", REQUEST_SERVER, 26 },
	{ "REQUEST_CHECKPOINT", REQUEST_CHECKPOINT, 27 },
	{ "ANSWER_WRITABLE", ANSWER_WRITABLE, 7 },
	{ "HAND_RAISE_TERM", DB_WORKER_RAISE_TERM, 8 },
};

static void
programs_of_one_node_may_be_of_two_releases(void)
{
	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++) {
		if (numbers[i].now != numbers[i].first)
			printf("%s is %zu\n", numbers[i].name, numbers[i].now);
		CHECK_EQ(numbers[i].now, numbers[i].first);
	}
}

CHECK_CASES(each_sample_is_read_whole_and_written_the_same,
    the_samples_of_the_next_release_are_read_whole,
    what_a_later_release_adds_is_skipped,
    a_keeper_finds_what_the_one_before_it_had_registered,
    a_keeper_finds_the_addresses_of_the_one_before_it,
    an_action_finds_what_the_one_before_it_left, restored_data_keeps_its_mark,
    a_keeper_finds_the_defects_and_the_lease_from_before_it,
    programs_of_one_node_may_be_of_two_releases)
