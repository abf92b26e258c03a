/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * moment.h - points in time and deadlines.
 *
 * CLOCK_BOOTTIME in milliseconds, in a struct so that it cannot be confused
 * with a duration. Pure functions take `now` as an argument; only actions,
 * observers and event loops call moment_now().
 */
#ifndef LIB_MOMENT_H
#define LIB_MOMENT_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

struct moment {
	int64_t ms;
};

struct moment moment_now(void);

/* Returns t + ms; ms may be negative. */
struct moment moment_after(struct moment t, int64_t ms);

/* Return the earlier and the later of two points in time. */
struct moment moment_earlier(struct moment a, struct moment b);
struct moment moment_later(struct moment a, struct moment b);

/* Returns the moment ms from now, or the deadline if that is earlier. */
struct moment moment_within(struct moment deadline, int64_t ms);

/* Returns the milliseconds from now to t, or 0 if t has passed. */
int64_t moment_left_ms(struct moment t, struct moment now);

/*
 * Returns the moment at which `percent` percent of the time from now to t will
 * have passed.
 */
struct moment moment_share(struct moment t, struct moment now, int64_t percent);

/* Returns the milliseconds from `from` to `to`, negative if `to` is earlier. */
int64_t moment_between_ms(struct moment from, struct moment to);

/*
 * A moment is also a timer. Assign `now` to start it, and MOMENT_UNSET to clear
 * it. A zeroed moment is unset.
 */
#define MOMENT_UNSET ((struct moment){ 0 })

bool moment_is_set(struct moment t);

/* True if t is set, and less than ms have passed since. */
bool moment_is_recent(struct moment t, int64_t ms, struct moment now);

/* True if t is set, and at least ms have passed since. */
bool moment_is_due(struct moment t, int64_t ms, struct moment now);

/*
 * Returns how long a condition has held without a break, or 0 if it does not
 * hold. Call this regularly. *since stores when the condition began to hold,
 * and must be unset at first.
 */
int64_t moment_lasted_ms(struct moment *since, bool holds, struct moment now);

/* Compares two times of the wall clock, such as those of files. */
bool moment_time_is_later(struct timespec a, struct timespec b);

/* These compare with the present moment, so they are not for pure functions. */
#define moment_in(ms)        moment_after(moment_now(), ms)
#define moment_until_ms(t)   moment_left_ms(t, moment_now())
#define moment_has_passed(t) (moment_until_ms(t) == 0)

#endif
