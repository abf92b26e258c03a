/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/gs_ctl.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "gauss/files/owner_file.h"
#include "gauss/files/replconninfo.h"
#include "gauss/files/small_file.h"
#include "gauss/files/state_file.h"
#include "gauss/files/stderr_log.h"
#include "gauss/instance.h"
#include "gauss/programs/gs_ctl_words.h"
#include "gauss/programs/owner_run.h"
#include "gauss/programs/process.h"
#include "lib/fnv1a.h"
#include "lib/log.h"
#include "lib/own_directory.h"
#include "lib/run.h"
#include "lib/why.h"

#define OUTPUT_DIR "/dev/shm"
#define LINK_DIR   "/run/gaussha"

/* Buffer sizes: a pid with its newline, and a command line up to the word
 * "build". */
#define BUILD_PID_MAX 32
#define CMDLINE_MAX   8192

/* Number of bytes at the end of gs_ctl's output that are searched for its
 * error. */
#define LAST_WORDS_MAX 16384

/* How long to wait for a killed gs_ctl to exit. */
#define DEATH_MS 1000

/* How long the standby waits for data from the source of a build. The source
 * first runs a checkpoint, which takes minutes on a busy server. */
#define BUILD_RECEIVE_TIMEOUT_S "600"

#define ARGV_MAX 16

struct command {
	char program[OWNER_RUN_PROGRAM_MAX];
	char timeout_s[24];
	char source[512];
	const char *argv[ARGV_MAX];
	unsigned nargs;
};

static void
add(struct command *command, const char *word)
{
	/* Always leave the last entry NULL. No command has that many
	 * arguments. */
	if (command->nargs < ARGV_MAX - 1)
		command->argv[command->nargs++] = word;
}

static void
begin_command(
    struct command *command, const struct instance *instance, const char *verb)
{
	memset(command, 0, sizeof(*command));
	add(command, "gs_ctl");
	add(command, verb);
	add(command, "-D");
	add(command, instance->datadir);
}

/* Adds the option -t with the time until the deadline: at least one second,
 * because gs_ctl does not treat 0 as "no wait". */
static void
add_timeout(struct command *command, struct moment deadline)
{
	int64_t ms = moment_left_ms(deadline, moment_now());

	snprintf(command->timeout_s, sizeof(command->timeout_s), "%" PRId64,
	    ms < 1000 ? 1 : ms / 1000);
	add(command, "-t");
	add(command, command->timeout_s);
}

/*
 * Creates the file for gs_ctl's output, and a link to it in /run/gaussha. The
 * owner may replace gs_ctl and write without limit, so the file is not in /run,
 * which other services need, but where the owner may create files anyway. The
 * directory's sticky bit protects root's file there.
 *
 * The name has a hash of the path, because two data directories may have the
 * same last component. If the file cannot be created, the output is lost, but a
 * promotion or start must not fail for that.
 */
static void
prepare_output(const struct instance *instance, const char *verb,
    struct gs_ctl_child *child)
{
	const char *last = strrchr(instance->datadir, '/');
	char name[96], link[sizeof(child->output_path)];
	int fd;

	(void)own_directory_make(LINK_DIR);
	snprintf(name, sizeof(name), "gs_ctl-%s-%.64s-%08" PRIx32 ".log", verb,
	    last == NULL ? "" : last + 1, fnv1a(instance->datadir));
	snprintf(link, sizeof(link), LINK_DIR "/%s", name);
	snprintf(child->output_path, sizeof(child->output_path),
	    OUTPUT_DIR "/gaussha-%s", name);
	/* A server that still uses the old file as its stderr keeps it open. */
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
		log_info("%s has no link in " LINK_DIR, child->output_path);
}

static bool
begin(const struct instance *instance, struct command *command,
    struct moment deadline, int death_signal, struct gs_ctl_child *ret_child,
    struct why *why)
{
	struct gs_ctl_child child = { .exit_status = -1 };
	struct run run;

	prepare_output(instance, command->argv[1], &child);
	owner_run_prepare(
	    instance, command->argv, deadline, command->program, &run);
	run.death_signal = death_signal;
	child.promoted = death_signal != 0 ? instance : NULL;
	if (!run_detached(&run,
		child.output_path[0] != '\0' ? child.output_path : NULL,
		&child.pid, why)) {
		(void)unlink(child.output_path);
		return false;
	}
	*ret_child = child;
	return true;
}

bool
gs_ctl_begin_start(const struct instance *instance, enum role role,
    unsigned old_release, struct moment deadline,
    struct gs_ctl_child *ret_child, struct why *why)
{
	char log[STDERR_LOG_PATH_MAX], options[16];
	struct command command;

	begin_command(&command, instance, "start");
	add(&command, "-M");
	/* Never start as a primary: it would accept writes before the keeper
	 * has granted the promotion. */
	add(&command,
	    role == ROLE_CASCADE_STANDBY ? "cascade_standby" : "standby");
	if (old_release != 0) {
		snprintf(options, sizeof(options), "-u %u", old_release);
		add(&command, "-o");
		add(&command, options);
	}
	/* Without -l the server inherits gs_ctl's output, so messages from
	 * before it opens its own log end up in our file. A server without a
	 * log collector would write to that file, which is in memory, as long
	 * as it runs, so it gets a log file with -l. */
	if (!stderr_log_is_collected(instance)) {
		stderr_log_open(instance, log);
		add(&command, "-l");
		add(&command, log);
	}
	add_timeout(&command, deadline);
	return begin(instance, &command, deadline, 0, ret_child, why);
}

bool
gs_ctl_begin_failover(const struct instance *instance, uint64_t term,
    struct moment deadline, struct gs_ctl_child *ret_child, struct why *why)
{
	struct command command;
	char text[24];

	if (term == 0 || term > UINT32_MAX) {
		why_set(why, "%" PRIu64 " is no term", term);
		return false;
	}
	snprintf(text, sizeof(text), "%" PRIu64, term);
	begin_command(&command, instance, "failover");
	add(&command, "-T");
	add(&command, text);
	add_timeout(&command, deadline);
	return begin(instance, &command, deadline, SIGKILL, ret_child, why);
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

/* Reads the end of the file; refuses links and special files. */
static bool
read_tail(const char *path, char buf[LAST_WORDS_MAX])
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	struct stat st;
	off_t begin;
	ssize_t n = -1;

	if (fd < 0)
		return false;
	if (fstat(fd, &st) == 0 && S_ISREG(st.st_mode)) {
		begin = st.st_size < LAST_WORDS_MAX
			    ? 0
			    : st.st_size - LAST_WORDS_MAX + 1;
		n = pread(fd, buf, LAST_WORDS_MAX - 1, begin);
	}
	close(fd);
	if (n < 0)
		return false;
	buf[n] = '\0';
	return true;
}

void
gs_ctl_last_words(const struct gs_ctl_child *child, struct why *ret_why)
{
	char output[LAST_WORDS_MAX], words[WHY_MAX / 2] = "";

	if (read_tail(child->output_path, output))
		gs_ctl_words_last(output, words, sizeof(words));
	why_set(ret_why, "%s", words);
}

/* Waits until the child has exited, because only then is its lock free, and
 * reaps it. */
static void
await_death(struct gs_ctl_child *child)
{
	struct pollfd fd = { .fd = process_watch(child->pid),
		.events = POLLIN };

	/* Without a pidfd, sleep briefly instead of spinning. */
	(void)poll(&fd, 1, fd.fd >= 0 ? DEATH_MS : 10);
	if (fd.fd >= 0)
		close(fd.fd);
	(void)gs_ctl_is_running(child);
	child->pid = 0;
}

void
gs_ctl_end(struct gs_ctl_child *child)
{
	if (gs_ctl_is_running(child)) {
		/* Kill the whole session, because gs_ctl may have started ps
		 * and awk. A server runs in a session of its own. */
		if (kill(-child->pid, SIGKILL) != 0)
			(void)kill(child->pid, SIGKILL);
		await_death(child);
	}
	if (child->promoted != NULL)
		(void)owner_file_remove(child->promoted, "failover");
}

/* Returns the pid of the last build; 0 if that has finished, -1 if there never
 * was one. */
static long
read_builder(const struct instance *instance)
{
	char text[BUILD_PID_MAX];

	if (owner_file_read(instance, "gs_build.pid", text, sizeof(text)) < 0)
		return -1;
	return strtol(text, NULL, 10);
}

/*
 * Checks that the process is gs_ctl, by the first words of its command line:
 * after a reboot the pid may belong to another process, or to a thread of the
 * server.
 */
static bool
is_gs_ctl(long pid)
{
	char directory[32], cmdline[CMDLINE_MAX];
	const char *word = cmdline;
	ssize_t n;

	snprintf(directory, sizeof(directory), "/proc/%ld", pid);
	n = small_file_read(directory, "cmdline", cmdline, sizeof(cmdline));
	if (n <= 0)
		return false;
	for (int i = 0; i < 3 && word < cmdline + n; i++) {
		const char *name = strrchr(word, '/');

		if (strcmp(name == NULL ? word : name + 1, "gs_ctl") == 0)
			return true;
		word += strlen(word) + 1;
	}
	return false;
}

enum build_progress
gs_ctl_build_progress(const struct instance *instance, int *ret_percent)
{
	long builder = read_builder(instance);
	struct state_file state;

	*ret_percent = -1;
	if (builder > 0 && is_gs_ctl(builder)) {
		if (state_file_read(instance, &state))
			*ret_percent = state.percent;
		return BUILD_RUNNING;
	}
	if (builder > 0 || instance_is_half_built(instance))
		return BUILD_FAILED;
	return builder < 0 ? BUILD_NONE : BUILD_DONE;
}

static bool
is_build_mode(const char *mode)
{
	static const char *const modes[] = { "auto", "incremental", "full",
		"standby_full" };

	/* Check the mode here, because gs_ctl treats any unknown word as
	 * "auto". */
	for (size_t i = 0; i < sizeof(modes) / sizeof(modes[0]); i++)
		if (strcmp(mode, modes[i]) == 0)
			return true;
	return false;
}

/* Adds the source of the build. gs_ctl accepts it only as a complete
 * replconninfo entry. */
static bool
add_source(struct command *command, const struct instance *instance,
    const char *source, struct why *why)
{
	struct peer_address peers[PEERS_MAX];
	unsigned npeers;

	if (source[0] == '\0')
		return true;
	if (!replconninfo_read(instance, peers, &npeers, why))
		return false;
	if (npeers == 0) {
		why_set(why, "postgresql.conf has no replconninfo1");
		return false;
	}
	snprintf(command->source, sizeof(command->source),
	    "localhost=%s localport=%u %s", peers[0].local_host,
	    peers[0].local_port, source);
	add(command, "-C");
	add(command, command->source);
	return true;
}

bool
gs_ctl_begin_build(const struct instance *instance, const char *mode,
    const char *source, struct gs_ctl_child *ret_child, struct why *why)
{
	struct command command;
	int percent;

	if (gs_ctl_build_progress(instance, &percent) == BUILD_RUNNING) {
		why_set(why, "%s is being built already", instance->datadir);
		return false;
	}
	if (!is_build_mode(mode)) {
		why_set(why, "%.32s is no way to build a standby", mode);
		return false;
	}
	/* Remove the pid of the previous build; otherwise it would be read
	 * until gs_ctl has written its own. */
	(void)owner_file_remove(instance, "gs_build.pid");
	begin_command(&command, instance, "build");
	add(&command, "-b");
	add(&command, mode);
	add(&command, "-M");
	add(&command, "standby");
	add(&command, "-r");
	add(&command, BUILD_RECEIVE_TIMEOUT_S);
	/* do not start the server afterwards: signal files must be removed
	 * first */
	add(&command, "-q");
	if (!add_source(&command, instance, source, why))
		return false;
	return begin(
	    instance, &command, (struct moment){ 0 }, 0, ret_child, why);
}
