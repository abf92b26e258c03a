/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/check.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lib/log.h"

static char said[4096];

/* Keeps in `said` what say() puts on stderr. */
static void
listen_to(void (*say)(void))
{
	char path[] = "/tmp/test_log.XXXXXX";
	int fd = mkstemp(path), before = dup(STDERR_FILENO);
	ssize_t n;

	dup2(fd, STDERR_FILENO);
	say();
	fflush(stderr);
	dup2(before, STDERR_FILENO);
	n = pread(fd, said, sizeof(said) - 1, 0);
	said[n > 0 ? n : 0] = '\0';
	close(before);
	close(fd);
	unlink(path);
}

static void
say_a_reason(void)
{
	log_open("test");
	log_exit_reason("two\nlines, 100 %d");
	log_close();
}

static void
say_a_degraded_reason(void)
{
	log_open("test");
	log_degraded_reason("the disk is nearly full");
	log_close();
}

static void
say_a_long_reason(void)
{
	char text[3000];

	memset(text, 'x', sizeof(text) - 1);
	text[sizeof(text) - 1] = '\0';
	log_exit_reason(text);
}

static void
say_all_levels(void)
{
	log_open("test");
	log_error("%s", "e");
	log_warning("%d", 2);
	log_info("%s", "a line\nand 100 %s");
	log_debug("d");
	log_close();
}

static void
say_at_need(void)
{
	log_open_at_need("test");
	log_warning("%s", "a line");
	log_close();
	log_info("lost");
}

static void
say_before_opening(void)
{
	log_info("lost");
	log_close();
}

static void
an_exit_reason_is_one_line_whatever_it_held(void)
{
	listen_to(say_a_reason);
	CHECK_STR(said, "ocf-exit-reason:two lines, 100 %d\n");
}

static void
a_degraded_reason_reaches_pacemaker_in_the_same_form(void)
{
	listen_to(say_a_degraded_reason);
	CHECK_STR(said, "ocf-exit-reason:the disk is nearly full\n");
}

static void
a_long_reason_is_cut_and_still_a_line(void)
{
	listen_to(say_a_long_reason);
	CHECK_LT(strlen(said), 1100);
	CHECK_EQ(said[strlen(said) - 1], '\n');
	CHECK(IS_PTR(strchr(said, '\n'), said + strlen(said) - 1));
}

static void
stderr_is_silent_unless_debugging(void)
{
	listen_to(say_all_levels);
	CHECK_EQ(said[0], '\0');
}

static void
debugging_is_heard_on_stderr_line_by_line(void)
{
	setenv("HA_debug", "1", 1);
	listen_to(say_all_levels);
	unsetenv("HA_debug");
	CHECK_HAS(said, "error: e\n");
	CHECK_HAS(said, "warning: 2\n");
	CHECK_HAS(said, "info: a line and 100 %s\n");
	CHECK_HAS(said, "debug: d\n");
}

static void
look_into_pacemakers_file(void)
{
	char path[] = "/tmp/test_log.XXXXXX", text[2048] = "";
	int fd = mkstemp(path);

	setenv("PCMK_logfile", path, 1);
	listen_to(say_all_levels);
	unsetenv("PCMK_logfile");
	CHECK_EQ(said[0], '\0');
	CHECK_GT(pread(fd, text, sizeof(text) - 1, 0), 0);
	CHECK_HAS(text, " test[");
	CHECK(HAS_STR(text, "]: error: e\n") || HAS_STR(text, "] error: e\n"));
	CHECK_LACKS(text, "debug: d");
	close(fd);
	unlink(path);
}

/* With Pacemaker's own defaults, and without syslog. */
static void
the_lines_go_into_pacemakers_file(void)
{
	look_into_pacemakers_file();
	setenv("HA_logfacility", "daemon", 1);
	look_into_pacemakers_file();
	setenv("HA_logfacility", "none", 1);
	look_into_pacemakers_file();
	unsetenv("HA_logfacility");
}

static void
a_log_that_is_opened_at_need_has_its_first_line(void)
{
	setenv("HA_debug", "1", 1);
	listen_to(say_at_need);
	unsetenv("HA_debug");
	CHECK_HAS(said, "warning: a line\n");
	CHECK_LACKS(said, "lost");
}

static void
nothing_breaks_when_the_log_is_not_open(void)
{
	listen_to(say_before_opening);
	CHECK_EQ(said[0], '\0');
}

CHECK_CASES(an_exit_reason_is_one_line_whatever_it_held,
    a_degraded_reason_reaches_pacemaker_in_the_same_form,
    a_long_reason_is_cut_and_still_a_line, stderr_is_silent_unless_debugging,
    debugging_is_heard_on_stderr_line_by_line,
    the_lines_go_into_pacemakers_file,
    a_log_that_is_opened_at_need_has_its_first_line,
    nothing_breaks_when_the_log_is_not_open)
