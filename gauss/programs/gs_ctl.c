/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/gs_ctl.h"

#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "gauss/programs/server_start.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/replconninfo.h"
#include "lib/child.h"
#include "lib/file.h"
#include "lib/fnv1a.h"
#include "lib/log.h"
#include "lib/own_files.h"
#include "lib/proc_table.h"
#include "lib/run.h"
#include "lib/sock_diag.h"
#include "lib/text.h"
#include "lib/why.h"

enum weight { WEIGHT_NONE, WEIGHT_OUTCOME, WEIGHT_REASON };

/* Lines with these beginnings report progress or refer to a log. */
static const char *const progress[] = { "gs_ctl start", "gs_ctl restart",
	"gs_ctl stop", "gs_ctl failover", "gs_ctl switchover",
	"gs_ctl full build", "gs_ctl incremental build", "gs_ctl auto build",
	"gs_ctl standby full build", "waiting for", "stopped waiting",
	"Examine the log output", "Is server running?", "waitpid ", "command [",
	"failover term", "done", "fopen ", "fprintf ", "fsync ",
	"Get repl_auth_mode", "build try host", "standby build try host",
	"current workdir", "set gaussdb state file",
	"Progress:", "Receive files", "Begin Receiving", "Finish Receiving",
	"begin ", "finish ", "starting ",
	"LOG:", "HINT:", "DETAIL:", "LOCATION:", NULL };

/* Lines with these beginnings report success or failure, but no reason. */
static const char *const outcomes[] = { "could not start server",
	"could not stop server", "failover failed", "failover completed",
	"inc build failed", "gs_rewind receive FATAL", "server started",
	"server stopped", "stop failed, killing ",
	"port conflict when start server", NULL };

/* A longer line of the output is truncated. */
#define PRINTED_MAX 2048
#define LETTERS     "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* A server that fails before it has opened its log prints LOG and DETAIL lines
 * after the cause. The whole line is searched for them, because log_line_prefix
 * may end with anything. */
static enum weight
weigh_line(const char *line)
{
	if (strpbrk(line, LETTERS) == NULL || text_starts_any(line, progress) ||
	    text_contains_any(line, TEXT_LIST("LOG:  ", "DETAIL:  ")))
		return WEIGHT_NONE;
	return text_starts_any(line, outcomes) ? WEIGHT_OUTCOME : WEIGHT_REASON;
}

/* Skips the dots printed while waiting, and "[time][pid][node][program]: ". */
static char *
skip_preface(char *line)
{
	char *rest = line += strspn(line, ". \t");

	for (int i = 0; i < 4; i++) {
		if (*rest != '[' || (rest = strchr(rest, ']')) == NULL)
			return line;
		rest++;
	}
	return *rest == ':' ? rest + 1 + strspn(rest + 1, " \t") : line;
}

static const char *
trim_line(char *line)
{
	line = skip_preface(line);
	/* The server prints the cause of some errors on a last line that begins
	 * with this word. */
	if (text_starts(line, "but "))
		line += strlen("but ");
	for (size_t n = strlen(line);
	     n > 0 && strchr(" \t.!", line[n - 1]) != NULL; n--)
		line[n - 1] = '\0';
	return line;
}

void
gs_ctl_summarize(const char *output, char *ret_message, size_t size)
{
	enum weight best = WEIGHT_OUTCOME;

	ret_message[0] = '\0';
	while (*output != '\0') {
		/* A progress bar overwrites its own line. */
		const size_t n = strcspn(output, "\r\n");
		char copy[PRINTED_MAX];
		const char *line;

		TEXT_FORMAT(copy, "%.*s", (int)n, output);
		output += n + (output[n] != '\0');
		line = trim_line(copy);
		if (weigh_line(line) < best)
			continue;
		best = weigh_line(line);
		snprintf(ret_message, size, "%s", line);
	}
}

bool
gs_ctl_stderr_is_collected(const struct instance *instance)
{
	return conf_value_is_on(
	    conf_file_get(instance, "logging_collector").value);
}

/*
 * Returns a file in log_directory to which the owner can append, and creates it
 * if needed. Returns "/dev/null" on failure, because the server must start
 * nevertheless.
 */
static void
stderr_log_open(
    const struct instance *instance, char ret_path[STDERR_LOG_PATH_MAX])
{
	const struct conf_setting setting =
	    conf_file_get(instance, "log_directory");
	const char *directory = OWNER_PATH(
	    instance, setting.value[0] != '\0' ? setting.value : "pg_log");
	SCOPED_FD fd = -1;

	strcpy(ret_path, "/dev/null");
	AS_OWNER_OR(instance, return );
	/* The server creates this directory only for its log collector. */
	(void)mkdir(directory, S_IRWXU);
	fd = open(PATH_OF("%s/" STDERR_LOG_NAME, directory),
	    O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC,
	    0600);
	if (fd >= 0)
		(void)file_path(ret_path, "%s/" STDERR_LOG_NAME, directory);
}

#define OUTPUT_DIR "/dev/shm"

/* Buffer size for a command line from /proc. */
#define CMDLINE_MAX 8192

/* Number of bytes at the end of gs_ctl's output that are searched for its
 * error. */
#define OUTPUT_TAIL_MAX 16384

/* How long to wait for a killed gs_ctl to exit. */
#define DEATH_MS 1000

/* How long the standby waits for data from the source of a build. The source
 * first runs a checkpoint, which takes minutes on a busy server. */
#define BUILD_RECEIVE_TIMEOUT_S "600"

#define OUTPUT_NAME_MAX 96

/* Returns the value of -t: at least one second, because gs_ctl does not treat 0
 * as "no wait". */
static int64_t
seconds_until(struct moment deadline)
{
	int64_t ms = moment_until_ms(deadline);

	return ms < 1000 ? 1 : ms / 1000;
}

static void
name_output(const struct instance *instance, const char *verb,
    char ret_name[OUTPUT_NAME_MAX], struct gs_ctl_child *child)
{
	snprintf(ret_name, OUTPUT_NAME_MAX, "gs_ctl-%s-%.64s-%08" PRIx32 ".log",
	    verb, file_basename(instance->datadir), fnv1a(instance->datadir));
	TEXT_FORMAT(child->output_path, OUTPUT_DIR "/gaussha-%s", ret_name);
}

/*
 * Creates the file for gs_ctl's output, and a link to it in /run/gaussha. The
 * database's owner could replace gs_ctl with a program that writes without
 * limit. So the file is not in /run, which other services need, but in
 * /dev/shm, which the owner can fill anyway. The directory's sticky bit
 * protects root's file there.
 *
 * The name has a hash of the path, because two data directories may have the
 * same last component. If the file cannot be created, the output is lost, but a
 * promotion or start must not fail for that.
 */
static void
prepare_output(const struct instance *instance, const char *verb,
    struct gs_ctl_child *child)
{
	char name[OUTPUT_NAME_MAX], link[sizeof(child->output_path)];
	int fd;

	(void)own_directory_make(OWN_DIRECTORY_RUN);
	name_output(instance, verb, name, child);
	TEXT_FORMAT(link, OWN_DIRECTORY_RUN "/%s", name);
	/*
	 * Remove the old file instead of reusing it, because a server may still
	 * have it open as its stderr.
	 */
	(void)unlink(child->output_path);
	(void)unlink(link);
	fd = open(child->output_path,
	    O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0640);
	if (fd < 0) {
		child->output_path[0] = '\0';
		return;
	}
	close(fd);
	if (symlink(child->output_path, link) != 0)
		log_info(
		    "%s has no link in " OWN_DIRECTORY_RUN, child->output_path);
}

/* `ports` must be protected first if the command starts a server; otherwise it
 * is NULL. */
static bool
start_command(const struct instance *instance, const char *argv[],
    const struct server_ports *ports, struct moment deadline, int death_signal,
    struct gs_ctl_child *ret_child, struct why *why)
{
	struct gs_ctl_child child = { .exit_status = -1 };
	struct server_detached detached = { .ret_pid = &child.pid };
	char program[OWNER_RUN_PROGRAM_MAX];
	struct run run;

	prepare_output(instance, argv[1], &child);
	owner_run_prepare(instance, argv, deadline, program, &run);
	run.death_signal = death_signal;
	child.promoted = death_signal != 0 ? instance : NULL;
	if (child.output_path[0] != '\0')
		detached.output_path = child.output_path;
	if (ports != NULL
		? !server_start_closed(ports, &run, &detached, why)
		: !run_detached(&run, detached.output_path, &child.pid, why)) {
		(void)unlink(child.output_path);
		return false;
	}
	*ret_child = child;
	return true;
}

bool
gs_ctl_begin_start(const struct instance *instance,
    const struct server_ports *ports, enum role role, unsigned old_release,
    struct moment deadline, struct gs_ctl_child *ret_child, struct why *why)
{
	char log[STDERR_LOG_PATH_MAX];
	/* Never start as a primary: it would accept writes before the keeper
	 * has granted the promotion. */
	const char *argv[13] = { "gs_ctl", "start", "-D", instance->datadir,
		"-M",
		role == ROLE_CASCADE_STANDBY ? "cascade_standby" : "standby" };
	const char *option = PATH_OF("-u %u", old_release);
	const char **more = &argv[6];

	if (old_release != 0) {
		*more++ = "-o";
		*more++ = option;
	}
	/*
	 * Without -l the server inherits gs_ctl's output, so messages from
	 * before it opens its own log end up in gs_ctl's output file. A server
	 * without a log collector would write to that file, which is in memory,
	 * as long as it runs, so it gets a log file with -l.
	 */
	if (!gs_ctl_stderr_is_collected(instance)) {
		stderr_log_open(instance, log);
		*more++ = "-l";
		*more++ = log;
	}
	*more++ = "-t";
	*more = PATH_OF("%" PRId64, seconds_until(deadline));
	return start_command(
	    instance, argv, ports, deadline, 0, ret_child, why);
}

bool
gs_ctl_begin_failover(const struct instance *instance, uint64_t term,
    struct moment deadline, struct gs_ctl_child *ret_child, struct why *why)
{
	const char *argv[] = { "gs_ctl", "failover", "-D", instance->datadir,
		"-T", PATH_OF("%" PRIu64, term), "-t",
		PATH_OF("%" PRId64, seconds_until(deadline)), NULL };

	if (term == 0 || term > UINT32_MAX)
		return why_fail(why, "%" PRIu64 " is no term", term);
	return start_command(
	    instance, argv, NULL, deadline, SIGKILL, ret_child, why);
}

bool
gs_ctl_is_running(struct gs_ctl_child *child)
{
	int status;
	pid_t pid;

	if (child->pid == 0)
		return false;
	pid = waitpid(child->pid, &status, WNOHANG);
	if (pid == 0)
		return true;
	if (pid == child->pid && WIFEXITED(status))
		child->exit_status = WEXITSTATUS(status);
	/* The child was reaped, here or elsewhere, so its pid may already
	 * belong to another process. */
	child->pid = 0;
	return false;
}

void
gs_ctl_last_message(const struct gs_ctl_child *child, struct why *ret_why)
{
	char output[OUTPUT_TAIL_MAX], words[WHY_MAX / 2] = "";

	if (file_read_tail(child->output_path, output, sizeof(output),
		&(struct stat){ 0 }))
		gs_ctl_summarize(output, words, sizeof(words));
	why_set(ret_why, "%s", words);
}

void
gs_ctl_last_build_message(const struct instance *instance, struct why *ret_why)
{
	char name[OUTPUT_NAME_MAX];
	struct gs_ctl_child child = { .pid = 0 };

	name_output(instance, "build", name, &child);
	gs_ctl_last_message(&child, ret_why);
}

void
gs_ctl_end(struct gs_ctl_child *child)
{
	if (gs_ctl_is_running(child)) {
		/* Kill the whole session, because gs_ctl may have started ps
		 * and awk. A server runs in a session of its own. */
		if (kill(-child->pid, SIGKILL) != 0)
			(void)kill(child->pid, SIGKILL);
		/* Its lock is free only when it has exited. */
		(void)child_wait(&(struct child){ .pid = child->pid, .fd = -1 },
		    moment_in(DEATH_MS));
		child->pid = 0;
	}
	if (child->promoted != NULL)
		(void)owner_file_remove(child->promoted, "failover");
}

/* Returns true if the process is gs_ctl, by the first words of its command
 * line, and has one of these arguments unless `verbs` is NULL. After a reboot a
 * stored pid may belong to another process, or to a thread of the server. */
static bool
is_gs_ctl(pid_t pid, const char *verbs)
{
	char line[CMDLINE_MAX];
	const ssize_t n =
	    file_read(PROC_PATH(pid, "cmdline"), line, sizeof(line));
	bool is_found = false;
	unsigned nwords = 0;

	for (ssize_t at = 0; at < n; at += (ssize_t)strlen(line + at) + 1) {
		if (is_found && verbs != NULL &&
		    text_has_word(verbs, line + at))
			return true;
		is_found |= (verbs != NULL || nwords++ < 3) &&
			    strcmp(file_basename(line + at), "gs_ctl") == 0;
	}
	return is_found && verbs == NULL;
}

enum build_progress
gs_ctl_build_progress(const struct instance *instance, int *ret_percent)
{
	long builder = server_build_pid_read(instance);
	struct state_file state;

	*ret_percent = -1;
	if (builder > 0 && is_gs_ctl((pid_t)builder, NULL)) {
		if (server_state_file_read(instance, &state))
			*ret_percent = state.percent;
		return BUILD_RUNNING;
	}
	if (builder > 0 || instance_is_half_built(instance))
		return BUILD_FAILED;
	return builder < 0 ? BUILD_NONE : BUILD_DONE;
}

#define SOURCE_MAX 512

/* Writes the value of -C, which names the server to copy from. gs_ctl accepts
 * only a complete replconninfo entry there. */
static bool
complete_source(const struct instance *instance, const char *source,
    char ret_entry[SOURCE_MAX], struct why *why)
{
	struct peer_address peers[PEERS_MAX];
	unsigned npeers;

	if (!replconninfo_read(instance, peers, &npeers, why))
		return false;
	if (npeers == 0)
		return why_fail(why, "postgresql.conf has no replconninfo1");
	snprintf(ret_entry, SOURCE_MAX, "localhost=%s localport=%u %s",
	    peers[0].local_host, peers[0].local_port, source);
	return true;
}

/* The settings that gs_ctl build reads by itself.  It takes their first
 * assignment in postgresql.conf, but the server takes the last. */
#define BUILD_SETTINGS                                                         \
	"port data_directory application_name pgxc_node_name log_directory "   \
	"primary_slotname replication_type repl_auth_mode repl_uuid "          \
	"replconninfo1 replconninfo2 replconninfo3 replconninfo4 "             \
	"replconninfo5 replconninfo6 replconninfo7 replconninfo8 "             \
	"ssl_cert_file ssl_key_file ssl_ca_file ssl_crl_file"

bool
gs_ctl_begin_build(const struct instance *instance, const char *mode,
    const char *source, struct gs_ctl_child *ret_child, struct why *why)
{
	char entry[SOURCE_MAX];
	/*
	 * With -q, gs_ctl does not start the server after the build. Before
	 * that start, the signal files must be removed and the packet filter
	 * must protect the server's ports.
	 */
	const char *argv[] = { "gs_ctl", "build", "-D", instance->datadir, "-b",
		mode, "-M", "standby", "-r", BUILD_RECEIVE_TIMEOUT_S, "-q",
		source[0] == '\0' ? NULL : "-C", entry, NULL };
	int percent;

	if (gs_ctl_build_progress(instance, &percent) == BUILD_RUNNING)
		return why_fail(
		    why, "%s is being built already", instance->datadir);
	/* gs_ctl would treat any unknown word as "auto". */
	if (!text_has_word("auto incremental full standby_full", mode))
		return why_fail(
		    why, "%.32s is no way to build a standby", mode);
	if (!conf_change_hide_overridden(instance, BUILD_SETTINGS, why) ||
	    !instance_mark_half_built(instance, why))
		return false;
	/* Remove the pid of the previous build; otherwise it would be read
	 * until gs_ctl has written its own. */
	(void)owner_file_remove(instance, SERVER_BUILD_PID_FILE);
	return (source[0] == '\0' ||
		   complete_source(instance, source, entry, why)) &&
	       start_command(
		   instance, argv, NULL, MOMENT_UNSET, 0, ret_child, why);
}

/*
 * Only descriptors below this number are searched for sockets, because gs_ctl
 * has few files open while it connects.
 */
#define BUILD_FDS_MAX 32
#define RESET_MS      200

void
gs_ctl_skip_silent_nodes(pid_t builder)
{
	PROC_EACH (process) {
		uint32_t inodes[BUILD_FDS_MAX];
		size_t n = 0;

		if (getpgid(process.number) != builder)
			continue;
		for (int fd = 0; fd < BUILD_FDS_MAX; fd++) {
			inodes[n] = proc_socket_inode(process.number, fd);
			n += inodes[n] != 0;
		}
		if (n > 0)
			(void)sock_diag_reset_unanswered(
			    inodes, n, moment_in(RESET_MS));
	}
}

/*
 * Parses lines of /proc/locks, such as "1: FLOCK ADVISORY WRITE 4711 00:2a:1234
 * 0 EOF". Only the inode is compared, because on btrfs and overlayfs the device
 * in such a line differs from that of stat(). has_open() checks the device.
 */
pid_t
gs_ctl_lock_holder(const char *locks, ino_t inode)
{
	struct text_line line;

	while (text_next_line(&locks, &line)) {
		unsigned long long locked;
		int pid;

		if (sscanf(line.at, "%*d: %*s %*s %*s %d %*x:%*x:%llu", &pid,
			&locked) == 2 &&
		    locked == inode && pid > 0)
			return pid;
	}
	return 0;
}

static bool
has_open(pid_t pid, const char *path)
{
	PROC_EACH_FD (fd, pid)
		if (proc_leads_to(pid, PATH_OF("fd/%d", fd.number), path))
			return true;
	return false;
}

pid_t
gs_ctl_lock_starter(const struct instance *instance)
{
	const char *path = OWNER_PATH(instance, "pg_ctl.lock");
	struct statx file;
	pid_t starter = 0;
	char line[256];
	FILE *locks;

	/* Cached attributes do not block on an unreachable network disk. */
	if (statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, STATX_INO, &file) != 0 ||
	    (locks = fopen("/proc/locks", "re")) == NULL)
		return 0;
	while (starter == 0 && fgets(line, sizeof(line), locks) != NULL) {
		pid_t pid = gs_ctl_lock_holder(line, file.stx_ino);

		/* Another user's process must neither delay a stop nor be
		 * killed by it. */
		if (pid != 0 && proc_belongs_to(pid, instance->uid) &&
		    is_gs_ctl(pid, "start restart") && has_open(pid, path))
			starter = pid;
	}
	fclose(locks);
	return starter;
}
