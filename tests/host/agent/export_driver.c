/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * export_driver - the export worker, sent by a test in another language.
 * usage: export_driver EXPORTER OWNER CONNINFO CLUSTER DATABASE NODE
 * Reads events as "TERM WHEN FROM TO CAUSE..." or "fencing WHEN TARGET BY
 * DEVICE PROOF..." lines, "-" for an empty word; prints what the export worker
 * says, a line each.
 */
#include <inttypes.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "keeper/features/history/export_request.h"
#include "keeper/services/sql/worker_exec.h"

static struct export_request request;

static void
take(char *to, size_t size, const char *word)
{
	snprintf(to, size, "%s", strcmp(word, "-") == 0 ? "" : word);
}

static bool
is_fencing(const char *line)
{
	struct fencing *entry = &request.fencings.entries[request.fencings.n];
	int at = 0;

	if (request.fencings.n == FENCINGS_MAX ||
	    sscanf(line, "fencing %" SCNd64 " %63s %63s %31s %n",
		&entry->when_s, entry->target, entry->by, entry->device,
		&at) != 4)
		return false;
	take(entry->proof, sizeof(entry->proof), line + at);
	request.fencings.n++;
	return true;
}

static void
read_events(void)
{
	static char line[512];
	char from[64], to[64];

	while (request.n < HISTORY_MAX &&
	       fgets(line, sizeof(line), stdin) != NULL) {
		struct export_promotion *entry = &request.entries[request.n];
		int at = 0;

		line[strcspn(line, "\n")] = '\0';
		if (is_fencing(line))
			continue;
		if (sscanf(line, "%" SCNu64 " %" SCNd64 " %63s %63s %n",
			&entry->term, &entry->when_s, from, to, &at) != 4)
			continue;
		take(entry->from, sizeof(entry->from), from);
		take(entry->to, sizeof(entry->to), to);
		take(entry->cause, sizeof(entry->cause), line + at);
		entry->lsn.bytes = 0x3000148;
		entry->duration_ms = 412;
		request.n++;
	}
}

static bool
take_owner(const char *name)
{
	static struct instance instance;
	const struct passwd *owner = getpwnam(name);

	if (owner == NULL)
		return false;
	take(instance.owner, sizeof(instance.owner), name);
	instance.uid = owner->pw_uid;
	instance.gid = owner->pw_gid;
	memcpy(&request.instance, &instance, sizeof(request.instance));
	return true;
}

static void __attribute__((noreturn)) become(const char *exporter, int fd)
{
	char *const argv[] = { "gausshad-export", NULL };
	char *const env[] = { "LC_ALL=C", NULL };

	if (dup2(fd, WORKER_EXEC_FD) >= 0)
		execve(exporter, argv, env);
	_exit(1);
}

static bool
send_it(const char *exporter, const int ends[2])
{
	pid_t pid;

	request.parent = getpid();
	if (send(ends[0], &request, sizeof(request), 0) !=
	    (ssize_t)sizeof(request))
		return false;
	pid = fork();
	if (pid == 0)
		become(exporter, ends[1]);
	close(ends[1]);
	return pid > 0;
}

static void
print(const struct export_request_answer *answer)
{
	switch (answer->kind) {
	case EXPORT_REQUEST_WRITTEN:
		printf("told %" PRIu64 "\n", answer->term);
		break;
	case EXPORT_REQUEST_DONE:
		printf("done\n");
		break;
	case EXPORT_REQUEST_FAILED:
		printf("failed %s\n", answer->why.text);
		break;
	}
}

int
main(int argc, char **argv)
{
	static struct export_request_answer answer;
	int ends[2];

	if (argc != 7 || !take_owner(argv[2]) ||
	    socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends) != 0)
		return EXIT_FAILURE;
	take(request.conninfo, sizeof(request.conninfo), argv[3]);
	take(request.cluster, sizeof(request.cluster), argv[4]);
	take(request.database, sizeof(request.database), argv[5]);
	take(request.node, sizeof(request.node), argv[6]);
	read_events();
	if (!send_it(argv[1], ends))
		return EXIT_FAILURE;
	while (recv(ends[0], &answer, sizeof(answer), 0) ==
	       (ssize_t)sizeof(answer))
		print(&answer);
	(void)wait(NULL);
	return EXIT_SUCCESS;
}
