/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fallback.h - the notice that a server was started without the latest changes
 * of gaussha set (gauss/markers/untried.h).
 *
 * The agent writes it to /run/gaussha/RESOURCE.fallback, and the keeper sends
 * it to the other nodes. It names the settings but not their values, which may
 * be secret. Pure.
 */
#ifndef GAUSS_FALLBACK_H
#define GAUSS_FALLBACK_H

#include <stdbool.h>
#include <stdint.h>

#define FALLBACK_NAMES_MAX 160
#define FALLBACK_BYTES_MAX 512

/*
 * Tells which changes of "gaussha set" the agent had to undo to start the
 * server. `lacking` and `last` are lists of setting names, separated by commas.
 */
struct fallback {
	/* Changed settings that the running server was started without. */
	char lacking[FALLBACK_NAMES_MAX];
	/*
	 * When the server last had to be started without the changes, in
	 * seconds since 1970 (0: never), and the settings that were suspected
	 * of making the start fail.
	 */
	int64_t last_s;
	char last[FALLBACK_NAMES_MAX];
	/*
	 * The last server was started with changes of "gaussha set" that no
	 * earlier start had tested. This flag is not sent to other nodes.
	 */
	bool is_on_trial;
};

#endif
