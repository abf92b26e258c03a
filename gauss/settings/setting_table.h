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

#define SETTING_TABLE_MAX 112

/* Each standby needs a WAL sender, and two while it is built. */
#define WAL_SENDERS_NEEDED(nstandbys) ((nstandbys) + 1)

/* One node. With all members zero, the settings have their defaults and nothing
 * else is known. */
struct setting_facts {
	struct setting_value {
		bool is_set;
		char text[CONF_VALUE_MAX]; /* at the next start */
		char included[256]; /* its file, unless it is the main one */
		char running[32];
	} values[SETTING_TABLE_MAX];
	struct processors processors;
	double memory_bytes;  /* with swap */
	double segment_bytes; /* kernel.shmmax */
	bool overcommits;     /* the kernel grants any amount of memory */
	bool knows_huge_pages;
	double huge_bytes; /* all pages of the configured size */
	unsigned nstandbys, nslots;
};

/* gaussha set refuses a value of any grade but the first. */
enum harm_grade {
	HARM_NONE,
	HARM_RISK, /* the harm depends on facts that are not known */
	HARM_FAULT,
	HARM_FATAL, /* the next start is certain to fail */
};

struct harmful_setting {
	enum harm_grade grade;
	const char *name;
	const char *included; /* as in struct setting_value */
	const char *safe;     /* a harmless value, or NULL */
	bool needs_restart;
	struct why what; /* "NAME is VALUE: REASON" */
};

struct setting_advice {
	const char *name, *value;
	const char *drawback; /* of the default */
};

/* These two accept any letter case, and ignore a setting that the table lacks.
 */
void setting_table_assign(struct setting_facts *facts, const char *name,
    const char *value, const char *included);
void setting_table_assign_running(
    struct setting_facts *facts, const char *name, const char *value);

/* Return the value at the next start of a setting of the table. A size is in
 * kB. */
const char *setting_table_text(
    const struct setting_facts *facts, const char *name);
double setting_table_number(
    const struct setting_facts *facts, const char *name);

/* Finds the next harmful value. *position is 0 for the first call. */
bool decide_setting_next_harmful(const struct setting_facts *facts,
    unsigned *position, struct harmful_setting *ret_harmful);

/* Likewise, finds the next setting that has a better value than its default.
 * Any value in the files is the site's choice, and gets no advice. */
bool decide_setting_next_advice(const struct setting_facts *facts,
    unsigned *position, struct setting_advice *ret_advice);

/* Returns false and sets *why if gaussha set refuses this on any cluster. The
 * name is in lower case. */
bool decide_setting_may_set(
    const char *name, const char *value, struct why *why);

/* Returns false and sets *why if a change adds a harmful value, or replaces one
 * harmful value by another. */
bool decide_setting_may_change(const struct setting_facts *before,
    const struct setting_facts *after, struct why *why);

/* Returns true if a change turns on a protection of commits or of access. NULL
 * stands for the default. */
bool decide_setting_gains_protection(
    const char *name, const char *before, const char *value);

/* Returns true if a setting, in lower case, may differ between the nodes. */
bool setting_table_may_differ(const char *name);

#endif
