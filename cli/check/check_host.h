/* SPDX-License-Identifier: GPL-2.0-or-later */
/* check_host.h - facts for gaussha check about this host and its programs. */
#ifndef CLI_CHECK_CHECK_HOST_H
#define CLI_CHECK_CHECK_HOST_H

#include <stdbool.h>

enum known {
	KNOWN_NOT, /* not determined */
	KNOWN_NO,
	KNOWN_YES,
};

enum check_program {
	PROGRAM_COROSYNC,
	PROGRAM_PACEMAKER,
	PROGRAM_CIBADMIN,
	PROGRAM_PCS,
	PROGRAM_KEEPER,
	PROGRAMS_COUNT,
};

enum check_unit {
	UNIT_COROSYNC,
	UNIT_PACEMAKER,
	UNIT_KEEPER,
	UNIT_QUORUMD,
	UNIT_QDEVICE, /* corosync-qdevice, or its placeholder */
	UNITS_COUNT,
};

struct check_version {
	bool is_there;
	bool is_late;     /* timed out */
	char version[48]; /* "" if not reported */
};

struct check_host {
	char node[64]; /* its name in Pacemaker */
	struct check_version programs[PROGRAMS_COUNT];
	bool is_debian; /* packages come from apt, otherwise dnf */
	enum known enabled[UNITS_COUNT]; /* at boot */
	bool runs_pcsd, runs_firewalld;
	/* firewalld's default zone opens these to everybody. */
	bool opens_service, opens_pcsd_port;
	enum known removes_ipc;
	bool profile_names_libraries; /* /etc/profile, see profile.h */
	char oom_policy[16];          /* of pacemaker.service, "" if unknown */
	enum known clock_is_synchronised;
	bool metrics_timer_fails;
	bool runs_chrony, lacks_packet_user; /* PRIVILEGE_USER */
};

#endif
