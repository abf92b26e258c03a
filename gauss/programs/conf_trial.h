/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * conf_trial.h - has gaussdb itself check postgresql.conf.
 *
 * gaussdb is started with that file, and with a data directory that belongs to
 * root and can hold no file. It checks each setting, then their combination,
 * and exits when it examines the directory. So it changes nothing, even beside
 * a running server.
 *
 * The trial is expensive, so a monitor repeats it only when a setting or the
 * programs have changed.
 */
#ifndef GAUSS_PROGRAMS_CONF_TRIAL_H
#define GAUSS_PROGRAMS_CONF_TRIAL_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

#define CONF_TRIAL_NOWHERE "/proc/fs"

struct defect;
struct instance;

/*
 * Has gaussdb check the instance's postgresql.conf, and sets *ret_defect to
 * DEFECT_NONE, DEFECT_START or DEFECT_SETTINGS. Returns false if gaussdb gave
 * no verdict by the deadline.
 */
bool conf_trial_run(const struct instance *instance, struct moment deadline,
    struct defect *ret_defect);

/*
 * As conf_trial_run(), but checks the file `name` in the data directory. The
 * defect's cause then has no line number.
 */
bool conf_trial_run_file(const struct instance *instance, const char *name,
    struct moment deadline, struct defect *ret_defect);

/*
 * Remembers that gaussdb has accepted the settings and programs with this stamp
 * (struct requirements). So it checks a change once on each node, and not again
 * when the change is written or when the next monitor sees it.
 */
void conf_trial_note_passed(uint32_t stamp);
bool conf_trial_has_passed(uint32_t stamp);

/*
 * Finds the verdict about the settings in gaussdb's output, and modifies that
 * text. Returns false if there is no verdict. Pure.
 */
bool conf_trial_parse(char *output, struct defect *ret_defect);

#endif
