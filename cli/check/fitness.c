/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/fitness.h"

#include <stdio.h>
#include <string.h>

#include "lib/run.h"
#include "lib/shell_words.h"

/* gaussdb loads hundreds of megabytes of libraries, perhaps from a cold disk.
 */
#define START_MS 120000

#define NAME_CHARACTERS                                                        \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._+-"

/* "gs_ctl: error while loading shared libraries: libaio.so.1: cannot open ..."
 */
#define LOADER "error while loading shared libraries: "
#define UNOPEN ": cannot open shared object file"
/* "\tlibaio.so.1 => not found" */
#define LDD " => not found"
/* "gs_ctl: /lib64/libc.so.6: version `GLIBC_2.34' not found (required ..." */
#define VERSION "version `"
#define UNFOUND "' not found"

#define STATUS_ABSENT 125

/* Copies the name at the beginning of text, if end follows it. */
static bool
take_name(const char *text, const char *end, char ret_name[TRIAL_LIBRARY_MAX])
{
	size_t n = strspn(text, NAME_CHARACTERS);

	if (n == 0 || n >= TRIAL_LIBRARY_MAX ||
	    strncmp(text + n, end, strlen(end)) != 0)
		return false;
	memcpy(ret_name, text, n);
	ret_name[n] = '\0';
	return true;
}

static void
add_missing(const char *text, const char *end, struct trial_start *trial)
{
	char name[TRIAL_LIBRARY_MAX];

	if (trial->nmissing == TRIAL_LIBRARIES_MAX ||
	    !take_name(text, end, name))
		return;
	for (unsigned i = 0; i < trial->nmissing; i++)
		if (strcmp(trial->missing[i], name) == 0)
			return;
	strcpy(trial->missing[trial->nmissing++], name);
}

void
trial_start_parse(const char *output, struct trial_start *trial)
{
	for (const char *at = output; *at != '\0'; at++)
		if (*at == '\t')
			add_missing(at + 1, LDD, trial);
		else if (strncmp(at, LOADER, strlen(LOADER)) == 0)
			add_missing(at + strlen(LOADER), UNOPEN, trial);
		else if (trial->version[0] == '\0' &&
			 strncmp(at, VERSION, strlen(VERSION)) == 0)
			(void)take_name(
			    at + strlen(VERSION), UNFOUND, trial->version);
}

/* "gaussdb (openGauss-lite 5.0.3 build ...", but not "gs_ctl
 * (openGauss) 9.2.4". */
unsigned
trial_start_release(const char *output)
{
	const char *product = strstr(output, "(openGauss");
	unsigned major, minor, patch;

	if (product == NULL ||
	    sscanf(product, "%*[^ )] %3u.%3u.%3u", &major, &minor, &patch) != 3)
		return 0;
	return (major * 1000 + minor) * 1000 + patch;
}

/* The loader names only the first library that is missing, so ldd follows a
 * failure. */
static void
write_script(
    const char *gausshome, const char *program, char *ret_script, size_t size)
{
	char home[1024];
	int n;

	(void)shell_words_quote(gausshome, home, sizeof(home));
	if (gausshome[0] == '\0')
		n = snprintf(ret_script, size, "p=$(command -v %s)", program);
	else
		n = snprintf(ret_script, size,
		    "export GAUSSHOME=%s; export LD_LIBRARY_PATH=\"$GAUSSHOME/lib\"; p=\"$GAUSSHOME/bin/%s\"",
		    home, program);
	snprintf(ret_script + n, size - (size_t)n,
	    "; test -e \"$p\" || exit %d; \"$p\" --version && exit; "
	    "ldd \"$p\" 2>/dev/null | grep 'not found'; exit 1",
	    STATUS_ABSENT);
}

static void
describe(const struct run *tool, struct trial_start *trial)
{
	size_t end = strlen(tool->output), begin;

	trial->is_absent = tool->exit_status == STATUS_ABSENT;
	while (end > 0 && tool->output[end - 1] == '\n')
		end--;
	for (begin = end; begin > 0 && tool->output[begin - 1] != '\n';)
		begin--;
	if (tool->timed_out)
		why_set(&trial->why, "it did not print its version in %d s",
		    START_MS / 1000);
	else if (end > 0)
		why_set(&trial->why, "%.*s", (int)(end - begin),
		    tool->output + begin);
	else
		why_set(&trial->why, "it fails without a message");
}

bool
trial_start_run(
    const char *owner, const char *gausshome, struct trial_start *ret_trial)
{
	static const char *const programs[] = { "gs_initdb", "gs_ctl",
		"gaussdb" };
	static char script[2048];
	static struct run tool;
	const char *const argv[] = { "su", "-", owner, "-c", script, NULL };

	memset(ret_trial, 0, sizeof(*ret_trial));
	for (size_t i = 0; i < sizeof(programs) / sizeof(programs[0]); i++) {
		write_script(gausshome, programs[i], script, sizeof(script));
		tool = (struct run){ .argv = argv,
			.deadline = moment_after(moment_now(), START_MS) };
		if (run(&tool, NULL)) {
			if (ret_trial->release == 0)
				ret_trial->release =
				    trial_start_release(tool.output);
			continue;
		}
		trial_start_parse(tool.output, ret_trial);
		if (ret_trial->program != NULL)
			continue;
		ret_trial->program = programs[i];
		snprintf(ret_trial->gausshome, sizeof(ret_trial->gausshome),
		    "%s", gausshome);
		describe(&tool, ret_trial);
		if (tool.timed_out)
			break;
	}
	tool.argv = NULL;
	return ret_trial->program == NULL;
}
