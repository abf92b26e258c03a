/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/valid_params.h"

#include <string.h>

#include "gauss/markers/last_run.h"
#include "gauss/settings/conf_change.h"
#include "lib/text.h"
#include "ocf/agent.h"
#include "protocol/files.h"
#include "protocol/params.h"

#define FILE_MAX (OPENGAUSS_NPARAMS * CONF_TEXT_ASSIGNMENT_MAX)

/*
 * The last valid values of these parameters are never stored, because they
 * describe the present data. A node that was off may have an outdated value,
 * with which it would start the wrong data or the wrong programs.
 */
#define NEVER_STORED "restored upgrade"

/*
 * Parses the stored values. Ignores them if they are for another datadir,
 * because they belong to a former resource of this name.
 */
static void
parse_stored(const char *text, const char *datadir,
    struct conf_setting ret_stored[OPENGAUSS_NPARAMS])
{
	struct conf_setting own = { .name = "datadir" };

	conf_file_parse(text, &own, 1);
	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		ret_stored[i].name = opengauss_params[i].name;
	conf_file_parse(strcmp(own.value, datadir) == 0 ? text : "", ret_stored,
	    OPENGAUSS_NPARAMS);
}

static void
store_values(const char *resource, const char *before,
    const char *const texts[OPENGAUSS_NPARAMS], uint64_t omitted)
{
	static char text[FILE_MAX];
	char line[CONF_TEXT_ASSIGNMENT_MAX];

	text[0] = '\0';
	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		if ((omitted >> i & 1) == 0 &&
		    conf_text_assignment(opengauss_params[i].name,
			texts[i] == NULL ? "" : texts[i], line))
			TEXT_APPEND(text, "%s\n", line);
	/*
	 * If the file cannot be replaced, remove it: outdated values are worse
	 * than none.
	 */
	if (strcmp(text, before) != 0 &&
	    last_run_replace_file(resource, STATE_SUFFIX_PARAMS, text) != 0)
		(void)last_run_remove_file(resource, STATE_SUFFIX_PARAMS);
}

void
valid_params_recall(const struct call *call, struct why *ret_error)
{
	static struct conf_setting stored[OPENGAUSS_NPARAMS];
	static char file[FILE_MAX];
	const char *texts[OPENGAUSS_NPARAMS];
	struct why error;
	uint64_t invalid;

	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		texts[i] = param_from_environment(opengauss_params[i].name);
	invalid = params_find_invalid(texts, &error);
	if ((invalid & params_set_of("datadir")) != 0)
		return;
	if (last_run_file(
		call->instance, STATE_SUFFIX_PARAMS, file, sizeof(file)) < 0)
		file[0] = '\0';
	parse_stored(file, param_from_environment("datadir"), stored);
	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++) {
		if ((invalid >> i & 1) == 0 || !stored[i].found ||
		    !param_override(stored[i].name, stored[i].value))
			continue;
		texts[i] = stored[i].value;
		invalid &= ~(UINT64_C(1) << i);
	}
	if (invalid == 0 && error.text[0] != '\0')
		why_set(ret_error,
		    "%.400s; the last valid value stays in force", error.text);
	/*
	 * Other actions store nothing: a stop may get outdated values, and
	 * clients wait during a promote or demote.
	 */
	if (text_has_word("start monitor reload-agent", call->action))
		store_values(call->instance, file, texts,
		    invalid | params_set_of(NEVER_STORED));
}
