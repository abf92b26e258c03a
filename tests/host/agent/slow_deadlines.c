/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Preloaded into an agent: the clock of moment_now() runs slower, so that the
 * agent meets its short deadlines on a busy host, too.
 */
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define SLOWER   20
#define NS_PER_S 1000000000LL

int
clock_gettime(clockid_t id, struct timespec *time)
{
	static long long first_ns;
	int result = (int)syscall(SYS_clock_gettime, id, time);
	long long ns;

	if (result != 0 || id != CLOCK_BOOTTIME)
		return result;
	ns = time->tv_sec * NS_PER_S + time->tv_nsec;
	if (first_ns == 0)
		first_ns = ns;
	ns = first_ns + (ns - first_ns) / SLOWER;
	*time = (struct timespec){ ns / NS_PER_S, ns % NS_PER_S };
	return 0;
}
