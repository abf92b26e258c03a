/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/memory_error.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/small_file.h"

#define MEMINFO_MAX 16384
#define RECORD_MAX  8192 /* the kernel's maximum */

/* The kernel's si_code values of a SIGBUS for failed memory. */
static const char *
failure_name(int code)
{
	switch (code) {
	case 4:
		return "BUS_MCEERR_AR";
	case 5:
		return "BUS_MCEERR_AO";
	default:
		return NULL;
	}
}

bool
memory_error_ended(const char *report, char *ret_message, size_t size)
{
	/* Use the first such line only: later lines may contain clients'
	 * texts. */
	const char *line = strstr(report, "\nsi_signo = "), *name;
	char signal_name[16], address[32] = "an unknown address";
	int code;

	ret_message[0] = '\0';
	if (line == NULL ||
	    sscanf(line,
		" si_signo = %*d (%15[A-Z]), si_code = %d,si_addr = %31s",
		signal_name, &code, address) < 2 ||
	    strcmp(signal_name, "SIGBUS") != 0)
		return false;
	name = failure_name(code);
	if (name == NULL)
		return false;
	snprintf(ret_message, size, "SIGBUS, %s, at %s", name, address);
	return true;
}

/*
 * Parses a record such as "3,1204,5678901,-;Memory failure: 0x1a2b: recovery
 * action for free buddy page: Recovered". The numbers are priority, sequence
 * number and microseconds since boot. Priorities below 8 are the kernel's own,
 * which no program can write. Pages retired after corrected errors ("soft
 * offline") have no such record.
 */
bool
memory_error_in_record(
    const char *record, unsigned since_s, char *ret_message, size_t size)
{
	static const char begin[] = "Memory failure: 0x";
	const char *message = strchr(record, ';'), *action;
	unsigned long long us;
	unsigned priority;

	if (message == NULL ||
	    sscanf(record, "%u,%*u,%llu,", &priority, &us) != 2 ||
	    priority >= 8 || us / 1000000 < since_s ||
	    strncmp(message + 1, begin, sizeof(begin) - 1) != 0)
		return false;
	action = strstr(message, ": recovery action for ");
	if (action == NULL)
		return false;
	snprintf(ret_message, size, "%.*s", (int)strcspn(action + 2, "\n"),
	    action + 2);
	return true;
}

/* Returns true if the host has lost any memory page since it booted. */
static bool
has_lost_pages(void)
{
	char text[MEMINFO_MAX];
	const char *line;

	if (small_file_read("/proc", "meminfo", text, sizeof(text)) <= 0)
		return false;
	line = strstr(text, "\nHardwareCorrupted:");
	return line != NULL && strtoul(strchr(line, ':') + 1, NULL, 10) > 0;
}

bool
memory_error_find(unsigned since_s, char *ret_message, size_t size)
{
	char record[RECORD_MAX];
	bool found = false;
	ssize_t n;
	int fd;

	ret_message[0] = '\0';
	if (!has_lost_pages())
		return false;
	fd = open("/dev/kmsg", O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return false;
	/* Each read() returns one record. EPIPE means that records were
	 * overwritten. */
	while ((n = read(fd, record, sizeof(record) - 1)) > 0 ||
	       (n < 0 && errno == EPIPE)) {
		record[n > 0 ? n : 0] = '\0';
		found |=
		    memory_error_in_record(record, since_s, ret_message, size);
	}
	close(fd);
	return found;
}
