/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/account.h"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "lib/child.h"
#include "lib/file.h"
#include "lib/moment.h"
#include "lib/process.h"
#include "lib/text.h"

#define DIRECTORY "/run/gaussha"
#define CACHE_PATH(query, suffix)                                              \
	PATH_OF(DIRECTORY "/%s%s", (query)->key, suffix)

enum {
	FRESH_S = 60,
	/* How long to wait for a new result if an outdated one is cached. */
	AGAIN_MS = 200,
	/*
	 * A query that took this long may be incomplete, and does not replace a
	 * cached result. If one of several name services times out, the C
	 * library reports no error, but leaves out that service's part.
	 */
	TIMED_OUT_MS = 2000,
	CHILD_S = 120,
};

static size_t
read_whole(int fd, char *ret_text, size_t size, struct moment until)
{
	size_t length = 0;
	ssize_t n = 1;

	while (n > 0 && length < size - 1) {
		n = file_read_until(
		    fd, until, ret_text + length, size - 1 - length);
		length += n > 0 ? (size_t)n : 0;
	}
	ret_text[length] = '\0';
	return n < 0 ? 0 : length; /* an incomplete result cannot be used */
}

static size_t
read_cache(const struct account_query *query, char *ret_text, size_t size,
    bool *ret_is_fresh)
{
	SCOPED_FD fd = open(CACHE_PATH(query, ""),
	    O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	const time_t now = time(NULL);
	struct stat st;
	size_t length;

	*ret_is_fresh = false;
	if (fd < 0 || fstat(fd, &st) != 0 || !S_ISREG(st.st_mode) ||
	    (st.st_uid != 0 && st.st_uid != geteuid()))
		return 0;
	length = read_whole(fd, ret_text, size, moment_in(AGAIN_MS));
	*ret_is_fresh =
	    length > 0 && st.st_mtime <= now && now - st.st_mtime < FRESH_S;
	return length;
}

static void
write_cache(const struct account_query *query, const char *text, size_t length)
{
	const char *made = CACHE_PATH(query, ".new");
	SCOPED_FD fd = -1;

	(void)unlink(made);
	fd = open(
	    made, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0644);
	if (fd >= 0 && (!file_write_all(fd, text, length) ||
			   rename(made, CACHE_PATH(query, "")) != 0))
		(void)unlink(made);
}

/*
 * Returns true if this process should query the name services. It need not if
 * another process is running the same query and a cached result exists.
 */
static bool
may_ask(const struct account_query *query, bool is_cached)
{
	int fd;

	(void)mkdir(DIRECTORY, 0755);
	fd = open(CACHE_PATH(query, ".lock"),
	    O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	/* The lock is released when the process exits. */
	return fd < 0 || flock(fd, LOCK_EX | LOCK_NB) == 0 || !is_cached;
}

static void __attribute__((noreturn))
run_query_child(const struct account_query *query, int answer_fd, size_t size,
    bool is_cached)
{
	struct sched_param normal = { 0 };
	struct moment begun = moment_now();
	char *text = malloc(size);
	size_t length;

	process_reset_signals();
	(void)sched_setscheduler(0, SCHED_OTHER, &normal);
	(void)alarm(CHILD_S);
	if (text == NULL)
		_exit(1);
	if (!may_ask(query, is_cached))
		_exit(0);
	length = query->ask(query->context, text, size);
	if (length > 0 && (!is_cached || moment_between_ms(begun,
					     moment_now()) < TIMED_OUT_MS))
		write_cache(query, text, length);
	if (length > 0 && !child_reply(answer_fd, text, length))
		_exit(1);
	_exit(0);
}

/* Runs the query in a process that may outlive the caller, to fill the cache.
 * Returns a pipe for reading the result, or -1. */
static int
start_query(const struct account_query *query, size_t size, bool is_cached)
{
	int fds[2];

	if (pipe2(fds, O_CLOEXEC) != 0)
		return -1;
	if (child_detach(NULL, (int *const[]){ &fds[1] }, 1) == 0)
		run_query_child(query, fds[1], size, is_cached);
	close(fds[1]);
	return fds[0];
}

size_t
account_query(const struct account_query *query, char *ret_text, size_t size)
{
	bool is_fresh;
	size_t ncached = read_cache(query, ret_text, size, &is_fresh),
	       length = 0;
	struct moment until;
	char *text;
	int fd;

	if (is_fresh)
		return ncached;
	until = moment_in(ncached > 0 ? AGAIN_MS : query->first_ms);
	text = malloc(size);
	fd = text == NULL ? -1 : start_query(query, size, ncached > 0);
	if (fd >= 0) {
		length = read_whole(fd, text, size, until);
		close(fd);
	}
	if (length > 0)
		memcpy(ret_text, text, length + 1);
	free(text);
	return length > 0 ? length : ncached;
}

enum {
	/*
	 * How long to wait for the name services' first reply about a user.
	 * There is no other source for a user that is not in /etc/passwd.
	 */
	FIRST_USER_MS = 5000,
	/*
	 * How long to wait for the first reply about groups. Without a reply,
	 * /etc/group is used.
	 */
	FIRST_GROUPS_MS = 1000,
	GROUPS_TEXT_MAX = ACCOUNT_GROUPS_MAX * (ACCOUNT_NAME_MAX + 12),
	USER_TEXT_MAX = ACCOUNT_NAME_MAX + PATH_MAX + 32,
};

static bool
copy_entry(const struct passwd *entry, struct account *ret_account)
{
	if (strlen(entry->pw_name) >= sizeof(ret_account->name) ||
	    strlen(entry->pw_dir) >= sizeof(ret_account->home))
		return false;
	strcpy(ret_account->name, entry->pw_name);
	strcpy(ret_account->home, entry->pw_dir);
	ret_account->uid = entry->pw_uid;
	ret_account->gid = entry->pw_gid;
	return true;
}

/* The user to find: by name, or by uid if name is NULL. */
struct wanted {
	const char *name;
	uid_t uid;
};

static bool
find_local(const struct wanted *wanted, struct account *ret_account)
{
	FILE *file = fopen("/etc/passwd", "re");
	const struct passwd *entry;
	bool found;

	if (file == NULL)
		return false;
	while ((entry = fgetpwent(file)) != NULL &&
	       (wanted->name != NULL ? strcmp(entry->pw_name, wanted->name) != 0
				     : entry->pw_uid != wanted->uid))
		;
	found = entry != NULL && copy_entry(entry, ret_account);
	fclose(file);
	return found;
}

static size_t
ask_user(const void *context, char *ret_text, size_t size)
{
	const struct wanted *wanted = context;
	const struct passwd *entry = wanted->name != NULL
					 ? getpwnam(wanted->name)
					 : getpwuid(wanted->uid);
	struct account account;
	int n;

	if (entry == NULL || !copy_entry(entry, &account))
		return 0;
	n = snprintf(ret_text, size, "%u %u %s %s", (unsigned)account.uid,
	    (unsigned)account.gid, account.name, account.home);
	return n > 0 && (size_t)n < size ? (size_t)n : 0;
}

static bool
parse_user(char *text, struct account *ret_account)
{
	int home = 0;

	_Static_assert(ACCOUNT_NAME_MAX == 64, "the width in the format");
	if (sscanf(text, "%u %u %63[^ ]%*1[ ]%n", &ret_account->uid,
		&ret_account->gid, ret_account->name, &home) != 3 ||
	    home == 0)
		return false;
	TEXT_COPY(ret_account->home, text + home);
	return true;
}

static bool
find_user(
    const struct wanted *wanted, const char *key, struct account *ret_account)
{
	const struct account_query query = { key, ask_user, wanted,
		FIRST_USER_MS };
	char text[USER_TEXT_MAX];

	return find_local(wanted, ret_account) ||
	       (account_query(&query, text, sizeof(text)) > 0 &&
		   parse_user(text, ret_account));
}

bool
account_find(uid_t uid, struct account *ret_account)
{
	return find_user(&(struct wanted){ NULL, uid },
	    PATH_OF("user.%u", (unsigned)uid), ret_account);
}

bool
account_find_named(const char *name, struct account *ret_account)
{
	return strchr(name, '/') == NULL &&
	       find_user(&(struct wanted){ name, 0 }, PATH_OF("user.%s", name),
		   ret_account);
}

struct group_membership {
	const char *user;
	gid_t gid;
};

static void
add_group(struct account_groups *groups, gid_t gid, const char *name)
{
	unsigned i = 0;

	while (i < groups->count && groups->gids[i] != gid)
		i++;
	if (i == ACCOUNT_GROUPS_MAX)
		return;
	if (i == groups->count) {
		groups->gids[i] = gid;
		groups->names[i][0] = '\0';
		groups->count++;
	}
	if (name != NULL && strlen(name) < ACCOUNT_NAME_MAX)
		strcpy(groups->names[i], name);
}

/* Writes one group per line, because a name may contain spaces. */
static size_t
ask_groups(const void *context, char *ret_text, size_t size)
{
	static gid_t gids[ACCOUNT_GROUPS_MAX];
	const struct group_membership *of = context;
	int ngids = ACCOUNT_GROUPS_MAX;

	ret_text[0] = '\0';
	/* If the user has more groups than fit, the first ones are returned. */
	(void)getgrouplist(of->user, of->gid, gids, &ngids);
	for (int i = 0; i < ngids && i < ACCOUNT_GROUPS_MAX; i++) {
		const struct group *entry = getgrgid(gids[i]);
		const char *name = entry == NULL ? "" : entry->gr_name;

		if (strlen(name) >= ACCOUNT_NAME_MAX)
			name = "";
		text_append(ret_text, size, "%u %s\n", (unsigned)gids[i], name);
	}
	return strlen(ret_text);
}

static void
parse_groups(char *text, struct account_groups *groups)
{
	char *line, *name;

	while ((line = strsep(&text, "\n")) != NULL) {
		gid_t gid = (gid_t)strtoul(line, &name, 10);

		if (name != line && *name == ' ')
			add_group(groups, gid, name + 1);
	}
}

static bool
has_member(const struct group *entry, const char *user)
{
	for (char **member = entry->gr_mem; *member != NULL; member++)
		if (strcmp(*member, user) == 0)
			return true;
	return false;
}

bool
account_is_member(const char *user, const char *group)
{
	const struct group *entry = getgrnam(group);

	return entry != NULL && has_member(entry, user);
}

bool
account_lacks_status_group(const char *user)
{
	gid_t gid;

	return account_find_group(ACCOUNT_STATUS_GROUP, &gid) &&
	       !account_is_member(user, ACCOUNT_STATUS_GROUP);
}

static void
add_local_groups(
    const struct group_membership *of, struct account_groups *groups)
{
	FILE *file = fopen("/etc/group", "re");
	const struct group *entry;

	if (file == NULL)
		return;
	while ((entry = fgetgrent(file)) != NULL)
		if (entry->gr_gid == of->gid || has_member(entry, of->user))
			add_group(groups, entry->gr_gid, entry->gr_name);
	fclose(file);
}

void
account_find_local_groups(
    uid_t uid, gid_t gid, struct account_groups *ret_groups)
{
	const struct wanted wanted = { NULL, uid };
	struct account account;
	struct group_membership of = { account.name, gid };

	ret_groups->count = 0;
	add_group(ret_groups, gid, NULL);
	if (find_local(&wanted, &account))
		add_local_groups(&of, ret_groups);
}

void
account_find_groups(
    const char *user, gid_t gid, struct account_groups *ret_groups)
{
	static char text[GROUPS_TEXT_MAX];
	struct group_membership of = { user, gid };
	const char *key = PATH_OF("groups.%u.%s", (unsigned)gid, user);
	const struct account_query query = { key, ask_groups, &of,
		FIRST_GROUPS_MS };

	ret_groups->count = 0;
	add_group(ret_groups, gid, NULL);
	if (strchr(user, '/') == NULL &&
	    account_query(&query, text, sizeof(text)) > 0)
		parse_groups(text, ret_groups);
	else
		add_local_groups(&of, ret_groups);
}

bool
account_set_groups(const char *user, gid_t gid)
{
	static struct account_groups groups;

	account_find_groups(user, gid, &groups);
	return setgroups(groups.count, groups.gids) == 0 &&
	       setresgid(gid, gid, gid) == 0;
}

static size_t
ask_group(const void *context, char *ret_text, size_t size)
{
	const struct group *entry = getgrnam(context);

	if (entry == NULL)
		return 0;
	return (size_t)snprintf(ret_text, size, "%u", (unsigned)entry->gr_gid);
}

static bool
find_local_group(const char *name, gid_t *ret_gid)
{
	FILE *file = fopen("/etc/group", "re");
	const struct group *entry;

	if (file == NULL)
		return false;
	while ((entry = fgetgrent(file)) != NULL &&
	       strcmp(entry->gr_name, name) != 0)
		;
	if (entry != NULL)
		*ret_gid = entry->gr_gid;
	fclose(file);
	return entry != NULL;
}

bool
account_find_group(const char *name, gid_t *ret_gid)
{
	const struct account_query query = { PATH_OF("group.%s", name),
		ask_group, name, FIRST_GROUPS_MS };
	char text[32];

	if (find_local_group(name, ret_gid))
		return true;
	if (account_query(&query, text, sizeof(text)) == 0)
		return false;
	*ret_gid = (gid_t)strtoul(text, NULL, 10);
	return true;
}
