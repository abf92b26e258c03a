/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "postgres.h"

#include "interpose.h"

#include <dlfcn.h>
#include <netdb.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "access/xlog_internal.h"
#include "libpq/hba.h"
#include "libpq/pqcomm.h"
#include "miscadmin.h"
#include "postmaster/postmaster.h"
#include "storage/pmsignal.h"
#include "utils/guc.h"

#include "board.h"
#include "settings.h"
#include "upgrade.h"

#define NEXT(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

static char ha_socket[MAXPGPATH];
static char own_socket[MAXPGPATH];

/* What PostgreSQL starts (archive commands...) has no use for this library. */
__attribute__((constructor)) static void
forget_preload(void)
{
	unsetenv("LD_PRELOAD");
}

/* The postmaster's options, with -M and -u among them. */
int
getopt(int argc, char *const argv[], const char *options)
{
	static bool defined;
	char with_mode[128];
	int option;

	if (!defined) {
		defined = true;
		settings_define();
	}
	snprintf(with_mode, sizeof(with_mode), "%sM:u:", options);
	while ((option = NEXT(getopt)(argc, argv, with_mode)) == 'M' ||
	       option == 'u')
		if (option == 'M')
			settings_take_role(optarg);
		else
			upgrade_set_working_number(optarg);
	return option;
}

static bool
starts_as_standby(void)
{
	return board != NULL &&
	       (board->role == FACE_STANDBY || board->role == FACE_CASCADE ||
		   board->role == FACE_PENDING);
}

int
stat(const char *path, struct stat *buf)
{
	if (strcmp(path, "standby.signal") == 0 && starts_as_standby()) {
		memset(buf, 0, sizeof(*buf));
		return 0;
	}
	if (strcmp(path, "promote") == 0) {
		if (board != NULL && board->promote_signal) {
			memset(buf, 0, sizeof(*buf));
			return 0;
		}
		errno = ENOENT;
		return -1;
	}
	return NEXT(stat)(path, buf);
}

/*
 * The startup process removes "promote" when it takes the promotion up.  From
 * here on it believes to end a crash recovery: then PostgreSQL goes on in the
 * same timeline, as openGauss does.
 */
int
unlink(const char *path)
{
	if (strcmp(path, "promote") == 0) {
		if (board != NULL && board->promote_signal &&
		    MyBackendType == B_STARTUP) {
			board->promote_signal = false;
			ArchiveRecoveryRequested = false;
		}
		return 0;
	}
	/* PostgreSQL removes it at each start, and openGauss does not. */
	if (strcmp(path, "recovery.done") == 0)
		return 0;
	return NEXT(unlink)(path);
}

/* Slow replay: recovery takes so many milliseconds for each page that it reads
 * as the file .double/replay_ms says. Like a disk's, this wait ignores
 * signals. */
static void
slow_replay_down(void)
{
	FILE *file = fopen(".double/replay_ms", "r");
	char text[16];

	if (file == NULL)
		return;
	if (fgets(text, sizeof(text), file) != NULL) {
		long ms = atol(text);
		struct timespec left = { ms / 1000, ms % 1000 * 1000000 };

		while (nanosleep(&left, &left) != 0 && errno == EINTR)
			continue;
	}
	fclose(file);
}

ssize_t
pread(int fd, void *buf, size_t size, off_t offset)
{
	static __typeof__(&pread) next;

	if (next == NULL)
		next = NEXT(pread);
	if (MyBackendType == B_STARTUP)
		slow_replay_down();
	return next(fd, buf, size, offset);
}

/* openGauss's word for a digest is not PostgreSQL's. */
static void
copy_hba(FILE *from, FILE *to)
{
	char line[4096];
	char *word;

	while (fgets(line, sizeof(line), from) != NULL) {
		word = strstr(line, " sha256");
		if (word != NULL)
			fprintf(to, "%.*s scram-sha-256%s", (int)(word - line),
			    line, word + sizeof(" sha256") - 1);
		else
			fputs(line, to);
	}
}

/* Peers of replconninfo may replicate without a line in pg_hba.conf. */
static FILE *
hba_with_peers(FILE *file)
{
	FILE *all = tmpfile();
	struct peer peer;

	if (all == NULL)
		return file;
	for (int i = 1; i <= PEERS_MAX; i++)
		if (settings_peer(i, &peer))
			fprintf(all, "host replication all %s/%d trust\n",
			    peer.host, strchr(peer.host, ':') ? 128 : 32);
	copy_hba(file, all);
	/* openGauss admits the owner's gs_probackup at its socket. */
	fputs("\nlocal replication all peer\n", all);
	fclose(file);
	rewind(all);
	return all;
}

/* openGauss's data directories say 9.2. */
static FILE *
version_of_postgres(FILE *file)
{
	FILE *other = tmpfile();

	if (other == NULL)
		return file;
	fclose(file);
	fputs(PG_MAJORVERSION "\n", other);
	rewind(other);
	return other;
}

FILE *
fopen(const char *path, const char *mode)
{
	FILE *file = NEXT(fopen)(path, mode);
	const char *name = strrchr(path, '/');

	if (file == NULL || mode[0] != 'r')
		return file;
	if (HbaFileName != NULL && strcmp(path, HbaFileName) == 0)
		return hba_with_peers(file);
	if (name != NULL && strcmp(name, "/PG_VERSION") == 0)
		return version_of_postgres(file);
	return file;
}

int
getaddrinfo(const char *host, const char *service, const struct addrinfo *hint,
    struct addrinfo **result)
{
	static const size_t len = sizeof(INTERPOSE_HA_PREFIX) - 1;
	char ha_port[16];

	if (host == NULL || strncmp(host, INTERPOSE_HA_PREFIX, len) != 0)
		return NEXT(getaddrinfo)(host, service, hint, result);
	snprintf(ha_port, sizeof(ha_port), "%d", atoi(service) + 1);
	host += len;
	return NEXT(getaddrinfo)(
	    strcmp(host, "*") == 0 ? NULL : host, ha_port, hint, result);
}

/* As openGauss does it: pid, directory, time, port, directory. */
static void
write_socket_lock(void)
{
	char path[MAXPGPATH + 8];
	FILE *file;

	snprintf(path, sizeof(path), "%s.lock", ha_socket);
	NEXT(unlink)(path);
	file = NEXT(fopen)(path, "w");
	if (file == NULL)
		return;
	fchmod(fileno(file), 0600);
	fprintf(file, "%d\n%s\n%ld\n%d\n\n", getpid(), DataDir,
	    (long)time(NULL), PostPortNumber + 1);
	fclose(file);
}

static void
remove_ha_socket(void)
{
	char path[MAXPGPATH + 8];

	if (getpid() != PostmasterPid)
		return;
	NEXT(unlink)(ha_socket);
	snprintf(path, sizeof(path), "%s.lock", ha_socket);
	NEXT(unlink)(path);
}

/* The socket in "." is that of the HA port: it goes beside the other. */
int
bind(int fd, const struct sockaddr *address, socklen_t size)
{
	const struct sockaddr_un *un = (const struct sockaddr_un *)address;
	struct sockaddr_un ha = { .sun_family = AF_UNIX };
	char *slash;

	if (address->sa_family != AF_UNIX)
		return NEXT(bind)(fd, address, size);
	if (strncmp(un->sun_path, "./", 2) != 0) {
		snprintf(ha_socket, sizeof(ha_socket), "%s", un->sun_path);
		return NEXT(bind)(fd, address, size);
	}
	slash = strrchr(ha_socket, '/');
	if (slash == NULL)
		return NEXT(bind)(fd, address, size);
	snprintf(slash, sizeof(ha_socket) - (size_t)(slash - ha_socket),
	    "/.s.PGSQL.%d", PostPortNumber + 1);
	snprintf(own_socket, sizeof(own_socket), "%s", un->sun_path);
	snprintf(ha.sun_path, sizeof(ha.sun_path), "%s", ha_socket);
	NEXT(unlink)(ha_socket);
	if (NEXT(bind)(fd, (struct sockaddr *)&ha, sizeof(ha)) != 0)
		return -1;
	atexit(remove_ha_socket);
	write_socket_lock();
	/* It is the last of all sockets. */
	settings_hide_ha_addresses();
	/* PostgreSQL sets the mode by the name it knows. */
	NEXT(unlink)(own_socket);
	return symlink(ha_socket, own_socket);
}

void
interpose_tidy_socket(void)
{
	char path[MAXPGPATH + 8];

	if (own_socket[0] == '\0')
		return;
	NEXT(unlink)(own_socket);
	snprintf(path, sizeof(path), "%s.lock", own_socket);
	NEXT(unlink)(path);
}

/* A server's number means nothing once it is a zombie or somebody else. */
static bool
is_server(pid_t pid)
{
	char path[64], text[128] = "";
	FILE *file;
	char *name;

	snprintf(path, sizeof(path), "/proc/%d/stat", pid);
	file = NEXT(fopen)(path, "r");
	if (file == NULL)
		return false;
	if (fgets(text, sizeof(text), file) == NULL)
		text[0] = '\0';
	fclose(file);
	name = strstr(text, "(gaussdb) ");
	return name != NULL && name[sizeof("(gaussdb)")] != 'Z';
}

int
kill(pid_t pid, int sig)
{
	if (sig == 0 && pid > 0 && !is_server(pid)) {
		errno = ESRCH;
		return -1;
	}
	return NEXT(kill)(pid, sig);
}

/*
 * A thread of openGauss's does not outlive it.  A process of PostgreSQL's hears
 * by this pipe that its postmaster is dead, gives its wait for a standby up,
 * and another could still read what it had not acknowledged.
 */
ssize_t
read(int fd, void *buf, size_t size)
{
	static __typeof__(&read) next;
	ssize_t got;

	if (next == NULL)
		next = NEXT(read);
	got = next(fd, buf, size);
	if (got == 0 && size > 0 && IsUnderPostmaster &&
	    fd == postmaster_alive_fds[POSTMASTER_FD_WATCH])
		raise(SIGKILL);
	return got;
}

/*
 * PostgreSQL cannot parse ANALYZE VERIFY. A table, which has CASCADE, is
 * counted instead. Any other relation gets a plain ANALYZE, which skips it. So
 * nothing is committed, as on openGauss.
 */
ssize_t
recv(int fd, void *buf, size_t size, int flags)
{
	static const char verify[] = "analyze verify complete",
			  cascade[] = " cascade";
	static __typeof__(&recv) next;
	ssize_t got;
	char *at, *verb;

	if (next == NULL)
		next = NEXT(recv);
	got = next(fd, buf, size, flags);
	if (got <= 0 || MyBackendType != B_BACKEND ||
	    (at = memmem(buf, (size_t)got, verify, strlen(verify))) == NULL)
		return got;
	verb = at;
	memcpy(verb, "analyze                ", strlen(verify));
	at = memmem(buf, (size_t)got, cascade, sizeof(cascade));
	if (at != NULL) {
		memset(at, ' ', strlen(cascade));
		memcpy(verb, "select count(*) from   ", strlen(verify));
	}
	return got;
}

/* Gives the slot of a child back that did not live to do it itself. */
static void
release_slot(int slot)
{
	int own = MyPMChildSlot;

	MyPMChildSlot = slot;
	MarkPostmasterChildInactive();
	MyPMChildSlot = own;
}

/* openGauss has no workers that could be killed: theirs is no crash. */
pid_t
waitpid(pid_t pid, int *status, int options)
{
	pid_t ended = NEXT(waitpid)(pid, status, options);

	if (ended <= 0 || status == NULL || !WIFSIGNALED(*status) ||
	    board == NULL || getpid() != PostmasterPid)
		return ended;
	for (int i = 0; i < FACE_WORKERS; i++)
		if (ended == board->workers[i].pid) {
			release_slot(board->workers[i].slot);
			*status = 1 << 8;
		}
	return ended;
}
