/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Preloaded into QEMU: its clocks run SLOW times slower, so an emulated guest
 * sees a processor that is SLOW times faster and keeps its default timeouts.
 * All guests get the same SLOW_EPOCH (seconds since 1970), so that their wall
 * clocks agree.
 */
#include <dlfcn.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/time.h>
#include <time.h>

#define NS_PER_S 1000000000LL

static long long slow, epoch_ns;
static int (*real_clock_gettime)(clockid_t, struct timespec *);
static int (*real_ppoll)(
    struct pollfd *, nfds_t, const struct timespec *, const sigset_t *);

/* Also called on first use, because other libraries' constructors may run
 * earlier. */
__attribute__((constructor)) static void
init(void)
{
	const char *factor = getenv("SLOW"), *epoch = getenv("SLOW_EPOCH");

	if (factor == NULL || epoch == NULL)
		abort();
	slow = strtoll(factor, NULL, 10);
	epoch_ns = strtoll(epoch, NULL, 10) * NS_PER_S;
	real_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
	real_ppoll = dlsym(RTLD_NEXT, "ppoll");
}

static long long
to_ns(const struct timespec *time)
{
	return time->tv_sec * NS_PER_S + time->tv_nsec;
}

static struct timespec
from_ns(long long ns)
{
	return (struct timespec){ ns / NS_PER_S, ns % NS_PER_S };
}

int
clock_gettime(clockid_t id, struct timespec *time)
{
	int result;

	if (real_clock_gettime == NULL)
		init();
	result = real_clock_gettime(id, time);
	if (id == CLOCK_MONOTONIC)
		*time = from_ns(to_ns(time) / slow);
	else if (id == CLOCK_REALTIME)
		*time = from_ns(epoch_ns + (to_ns(time) - epoch_ns) / slow);
	return result;
}

int
gettimeofday(struct timeval *restrict time, void *restrict zone)
{
	struct timespec now;

	(void)zone;
	clock_gettime(CLOCK_REALTIME, &now);
	*time = (struct timeval){ now.tv_sec, now.tv_nsec / 1000 };
	return 0;
}

int
ppoll(struct pollfd *fds, nfds_t n, const struct timespec *timeout,
    const sigset_t *signals)
{
	struct timespec longer;

	if (timeout == NULL)
		return real_ppoll(fds, n, NULL, signals);
	longer = from_ns(to_ns(timeout) * slow);
	return real_ppoll(fds, n, &longer, signals);
}

/* The name of ppoll() in a program that was built with _FORTIFY_SOURCE. */
int fortified_ppoll(struct pollfd *, nfds_t, const struct timespec *,
    const sigset_t *, size_t) __asm__("__ppoll_chk");

int
fortified_ppoll(struct pollfd *fds, nfds_t n, const struct timespec *timeout,
    const sigset_t *signals, size_t size)
{
	(void)size;
	return ppoll(fds, n, timeout, signals);
}
