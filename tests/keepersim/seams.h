/* SPDX-License-Identifier: GPL-2.0-or-later */
/* seams.h - leaves out one of the keeper's rules, which must then be missed. */
#ifndef TESTS_KEEPERSIM_SEAMS_H
#define TESTS_KEEPERSIM_SEAMS_H

enum omission {
	OMIT_NOTHING,
	OMIT_NEWEST_WAL,
	OMIT_WITNESSES,
	OMIT_OWNER_ONLY,
	OMIT_BARRIER,
	OMIT_STORING,
	OMIT_LEASE_WAIT,
	OMIT_LEASE_END,
	OMIT_WATCHDOG,
	OMIT_FENCE_PROOF,
	OMIT_ADDRESS_HOLDER,
	OMIT_DEADLINE,
	OMIT_PERMANENT_SCORE,
	OMIT_DIRECT_MESSAGES,
	OMIT_FOLLOWING,
	OMIT_LOSS_TAKEOVER,
	OMIT_LOSS_BYTES,
	OMIT_LOSS_TIME,
	OMIT_LOSS_AGE,
	OMIT_LOSS_LEASE,
	OMIT_LOSS_WATCHDOG,
	OMIT_LOSS_PAUSE,
	OMIT_LOSS_LENT_VOTE,
	OMIT_LOSS_TERM,
	OMIT_LOSS_FOLLOWERS,
	OMIT_PAIR_LIMIT,
	OMIT_PAIR_COVER,
	OMIT_REGION_GATE,
	OMIT_REGION_TURN_HEARD,
	OMIT_REGION_INTENT,
	OMIT_REGION_REPLACEMENT,
	OMIT_REGION_CONTEST,
	OMIT_REGION_PRIMARY,
	OMIT_REGION_NEW_TURN,
	OMIT_REGION_SIDES,
	OMIT_REGION_DOUBT,
	OMIT_REGION_LIMIT,
	OMIT_REGION_OFFER,
	OMIT_REGION_CONFIRMATION,
	OMIT_REGION_WAL,
	OMIT_REGION_COPY,
	OMIT_REMOVING_PRIMARY,
};

extern enum omission seams_omission;

#define SEAM(type, name, parameters)                                           \
	type __real_##name parameters;                                         \
	type __wrap_##name parameters;                                         \
	type __wrap_##name parameters

#endif
