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
	OMIT_REGION_GATE,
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
