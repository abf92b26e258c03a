/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/storage_claim.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "lib/file.h"
#include "lib/text.h"
#include "lib/why.h"

/*
 * Copies the value of the line NAME=VALUE to ret_value, or "" if the line is
 * missing, does not fit, or is not printable.
 */
static void
read_value(const char *text, const char *name, char *ret_value, size_t size)
{
	size_t skip = strlen(name) + 1;
	struct text_line line;

	ret_value[0] = '\0';
	while (text_next_line(&text, &line))
		if (line.length >= skip && line.length - skip < size &&
		    strncmp(line.at, name, skip - 1) == 0 &&
		    line.at[skip - 1] == '=')
			snprintf(ret_value, size, "%.*s",
			    (int)(line.length - skip), line.at + skip);
	for (const char *at = ret_value; *at != '\0'; at++)
		if (text_control_length(at) > 0)
			ret_value[0] = '\0';
}

#define READ_TEXT(text, permit, member)                                        \
	read_value(text, #member, (permit)->member, sizeof((permit)->member))

static uint64_t
read_number(const char *text, const char *name)
{
	char value[24];

	read_value(text, name, value, sizeof(value));
	return strtoull(value, NULL, 10);
}

bool
storage_permit_parse(const char *text, struct storage_permit *ret_permit)
{
	char holder[48], *end;
	uint64_t term, boot;

	read_value(text, "holder", holder, sizeof(holder));
	term = strtoull(holder, &end, 10);
	boot = *end == '/' ? strtoull(end + 1, NULL, 10) : 0;
	memset(ret_permit, 0, sizeof(*ret_permit));
	if (boot == 0)
		return false;
	ret_permit->term = term;
	ret_permit->boot = boot;
	ret_permit->is_primary = read_number(text, "primary") == 1;
	ret_permit->cluster = read_number(text, "cluster");
	ret_permit->installation = read_number(text, "installation");
	ret_permit->met_term = read_number(text, "met-term");
	ret_permit->met_s = read_number(text, "met-at");
	READ_TEXT(text, ret_permit, node);
	READ_TEXT(text, ret_permit, promotions);
	READ_TEXT(text, ret_permit, retired);
	READ_TEXT(text, ret_permit, host);
	READ_TEXT(text, ret_permit, partners);
	READ_TEXT(text, ret_permit, datadir);
	return true;
}

void
storage_permit_format(
    const struct storage_permit *permit, char ret_text[STORAGE_PERMIT_TEXT_MAX])
{
	snprintf(ret_text, STORAGE_PERMIT_TEXT_MAX,
	    "holder=%" PRIu64 "/%" PRIu64 "\nprimary=%d\nnode=%s\ndatadir=%s\n"
	    "cluster=%" PRIu64 "\ninstallation=%" PRIu64 "\n"
	    "met-term=%" PRIu64 "\nmet-at=%" PRIu64 "\n"
	    "promotions=%s\nretired=%s\nhost=%s\npartners=%s\n",
	    permit->term, permit->boot, permit->is_primary, permit->node,
	    permit->datadir, permit->cluster, permit->installation,
	    permit->met_term, permit->met_s, permit->promotions,
	    permit->retired, permit->host, permit->partners);
}

enum lineage {
	LINEAGE_UNKNOWN,
	LINEAGE_SAME,
	/* The two histories have different promotions for one term. */
	LINEAGE_SPLIT,
};

/*
 * Tells whether two lists of promotions are from the same cluster, by comparing
 * their entries for the newest term that both have.
 */
static enum lineage
compare_promotions(const char *own, const char *other)
{
	while (*own != '\0' && *other != '\0') {
		uint64_t a = strtoull(own, NULL, 10);
		uint64_t b = strtoull(other, NULL, 10);
		size_t n = strcspn(own, " "), m = strcspn(other, " ");

		if (a == b)
			return n == m && strncmp(own, other, n) == 0
				   ? LINEAGE_SAME
				   : LINEAGE_SPLIT;
		if (a > b)
			own += n + (own[n] == ' ');
		else
			other += m + (other[m] == ' ');
	}
	return LINEAGE_UNKNOWN;
}

static bool
is_same_cluster(const struct storage_permit *own,
    const struct storage_permit *holder, struct why *why)
{
	enum lineage lineage =
	    compare_promotions(own->promotions, holder->promotions);
	bool are_known = own->cluster != 0 && holder->cluster != 0;
	char installation[24];

	TEXT_FORMAT(installation, "%" PRIu64, own->installation);
	if (own->cluster != holder->cluster &&
	    (are_known || lineage != LINEAGE_SAME))
		return why_fail(why,
		    "it belongs to another cluster, whose primary is %s",
		    holder->node);
	if (own->installation != 0 &&
	    text_has_word(holder->retired, installation))
		return why_fail(why,
		    "it belongs to the cluster of %s, from which this server was removed",
		    holder->node);
	return lineage != LINEAGE_SPLIT ||
	       why_fail(why,
		   "it belongs to the cluster of %s, from which this server has split off",
		   holder->node);
}

/*
 * Decides about a claim whose holder this node has not seen as primary. Either
 * all nodes have booted since, or this node is a clone and the holder still
 * runs. Only the modification time of the claim's file tells these cases apart.
 */
static enum storage_verdict
decide_unmet(const struct storage_permit *own,
    const struct storage_claim *claim, int64_t now_s, struct why *why)
{
	if (own->met_term > claim->holder.term && claim->touched_s > 0 &&
	    (uint64_t)claim->touched_s > own->met_s + STORAGE_CLOCKS_S) {
		why_set(why,
		    "it belongs to %s, which has gone on serving beside this cluster: this is a clone",
		    claim->holder.node);
		return STORAGE_FOREIGN;
	}
	if (claim->touched_s < now_s - STORAGE_QUIET_S)
		return STORAGE_INHERITED;
	why_set(why,
	    "%s has used it within the last %d s, and may be the primary of another cluster",
	    claim->holder.node[0] != '\0' ? claim->holder.node : _("a server"),
	    STORAGE_QUIET_S);
	return STORAGE_UNDECIDED;
}

enum storage_verdict
decide_storage_claim(const struct storage_permit *permit,
    const struct storage_claim *claim, int64_t now_s, struct why *why)
{
	const struct storage_permit *holder = &claim->holder;
	bool is_partner = text_has_word(holder->partners, permit->host);
	bool has_met =
	    permit->boot == holder->boot ||
	    (permit->met_term != 0 && permit->met_term <= holder->term);

	if (!claim->exists)
		return STORAGE_UNCLAIMED;
	if (holder->boot == 0)
		return decide_unmet(
		    &(struct storage_permit){ 0 }, claim, now_s, why);
	if (holder->boot == permit->boot && holder->term == permit->term)
		return STORAGE_HELD;
	if (!is_partner && !is_same_cluster(permit, holder, why))
		return STORAGE_FOREIGN;
	if (!permit->is_primary &&
	    (is_partner || (has_met && holder->term <= permit->term)))
		return STORAGE_SHARED;
	if (holder->term > permit->term) {
		why_set(why, "it belongs to %s, which is a later primary",
		    holder->node);
		return STORAGE_FOREIGN;
	}
	if (has_met && holder->term < permit->term)
		return STORAGE_INHERITED;
	return decide_unmet(permit, claim, now_s, why);
}

/* Takes the file's time from the open descriptor, because NFS answers a stat()
 * of the name from its cache. */
bool
storage_claim_read(
    const char *archive, struct storage_claim *ret_claim, struct why *why)
{
	char text[STORAGE_PERMIT_TEXT_MAX] = "";
	struct stat st = { 0 };
	int fd, error;

	small_file_refresh(archive);
	fd = small_file_open_regular(archive, STORAGE_CLAIM_FILE);
	error = fd < 0 ? -fd : 0;
	memset(ret_claim, 0, sizeof(*ret_claim));
	if (fd >= 0) {
		if (fstat(fd, &st) != 0 || read(fd, text, sizeof(text) - 1) < 0)
			error = errno;
		close(fd);
	}
	if (error != 0)
		return error == ENOENT ||
		       why_fail(why,
			   "%.300s/" STORAGE_CLAIM_FILE " cannot be read: %s",
			   archive, strerror(error));
	ret_claim->exists = true;
	ret_claim->touched_s = st.st_mtime;
	(void)storage_permit_parse(text, &ret_claim->holder);
	return true;
}

/*
 * Sets the modification time of the claim's file from this node's clock,
 * because an NFS server's clock may be wrong.
 */
static int
touch(const char *archive, time_t now)
{
	const struct timespec times[2] = { { now, 0 }, { now, 0 } };
	const char *path = PATH_OF("%s/" STORAGE_CLAIM_FILE, archive);

	return utimensat(AT_FDCWD, path, times, AT_SYMLINK_NOFOLLOW) == 0
		   ? 0
		   : -errno;
}

bool
storage_claim_attend(
    const char *archive, const struct storage_permit *permit, struct why *why)
{
	char text[STORAGE_PERMIT_TEXT_MAX], present[STORAGE_PERMIT_TEXT_MAX];
	struct storage_claim claim;
	time_t now = time(NULL);
	int error = 0;

	if (!storage_claim_read(archive, &claim, why) ||
	    decide_storage_claim(permit, &claim, now, why) >= STORAGE_UNDECIDED)
		return false;
	storage_permit_format(permit, text);
	storage_permit_format(&claim.holder, present);
	if (strcmp(text, present) != 0)
		error = small_file_write(
		    archive, STORAGE_CLAIM_FILE, text, strlen(text));
	if (error == 0)
		error = touch(archive, now);
	return error == 0 ||
	       why_fail(why,
		   "%.300s/" STORAGE_CLAIM_FILE " cannot be written: %s",
		   archive, strerror(-error));
}
