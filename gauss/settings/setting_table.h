/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * setting_table.h - the table of openGauss's settings that can cost an
 * acknowledged commit, stop replication or prevent a start, although the server
 * accepts them when it reads its file. It also has the defaults that delay a
 * failover. Pure; setting_table_observe.h collects the facts.
 *
 * doc/developers/settings.md says how the settings were chosen.
 */
#ifndef GAUSS_SETTINGS_SETTING_TABLE_H
#define GAUSS_SETTINGS_SETTING_TABLE_H

#include <stdbool.h>

#include "gauss/settings/conf_file.h"
#include "gauss/settings/thread_attr.h"
#include "lib/why.h"

#define HAZARD_ROWS_MAX 112

/* Each standby needs a WAL sender, and two while it is built. */
#define WAL_SENDERS_NEEDED(nstandbys) ((nstandbys) + 1)

/* One node. With all members zero, the settings have their defaults and nothing
 * else is known. */
struct hazard_facts {
	struct hazard_value {
		bool is_set;
		char text[CONF_VALUE_MAX]; /* at the next start */
		char included[256]; /* its file, unless it is the main one */
		char running[32];
	} values[HAZARD_ROWS_MAX];
	struct processors processors;
	double memory_bytes;  /* with swap */
	double segment_bytes; /* kernel.shmmax */
	bool overcommits;     /* the kernel grants any amount of memory */
	bool knows_huge_pages;
	double huge_bytes; /* all pages of the configured size */
	unsigned nstandbys, nslots;
};

/* gaussha set refuses a value of any grade but the first. */
enum hazard_grade {
	HAZARD_NONE,
	HAZARD_RISK, /* the harm depends on facts that are not known */
	HAZARD_FAULT,
	HAZARD_FATAL, /* the next start is certain to fail */
};

struct hazard {
	enum hazard_grade grade;
	const char *name;
	const char *included; /* as in struct hazard_value */
	const char *safe;     /* a harmless value, or NULL */
	bool needs_restart;
	struct why what; /* "NAME is VALUE: REASON" */
};

struct hazard_advice {
	const char *name, *value;
	const char *drawback; /* of the default */
};

/* These two accept any letter case, and ignore a setting that the table lacks.
 */
void hazards_assign(struct hazard_facts *facts, const char *name,
    const char *value, const char *included);
void hazards_assign_running(
    struct hazard_facts *facts, const char *name, const char *value);

/* Return the value at the next start of a setting of the table. A size is in
 * kB. */
const char *hazards_text(const struct hazard_facts *facts, const char *name);
double hazards_number(const struct hazard_facts *facts, const char *name);

/* Finds the next harmful value. *position is 0 for the first call. */
bool decide_hazard_next(const struct hazard_facts *facts, unsigned *position,
    struct hazard *ret_hazard);

/* Likewise, finds the next setting that has a better value than its default.
 * Any value in the files is the site's choice, and gets no advice. */
bool decide_hazard_next_advice(const struct hazard_facts *facts,
    unsigned *position, struct hazard_advice *ret_advice);

/* Returns false and sets *why if gaussha set refuses this on any cluster. The
 * name is in lower case. */
bool decide_hazard_may_set(
    const char *name, const char *value, struct why *why);

/* Returns false and sets *why if a change adds a hazard, or replaces one
 * harmful value by another. */
bool decide_hazard_may_change(const struct hazard_facts *before,
    const struct hazard_facts *after, struct why *why);

/* Returns true if a change turns on a protection of commits or of access. NULL
 * stands for the default. */
bool decide_hazard_gains_protection(
    const char *name, const char *before, const char *value);

/* Returns true if a setting, in lower case, may differ between the nodes. */
bool hazards_may_differ(const char *name);

#endif
