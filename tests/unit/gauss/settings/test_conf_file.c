/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/conf_file.h"

#include <fcntl.h>

#include "lib/moment.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static int
reads(const char *line, const char *name, const char *value)
{
	char got_name[CONF_NAME_MAX], got_value[CONF_VALUE_MAX];

	return conf_file_parse_line(line, got_name, got_value) &&
	       IS_STR(got_name, name) && IS_STR(got_value, value);
}

static int
refuses(const char *line)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];

	return !conf_file_parse_line(line, name, value);
}

static void
the_equals_sign_may_be_missing(void)
{
	CHECK(reads("port = 15400", "port", "15400"));
	CHECK(reads("port=15400\n", "port", "15400"));
	CHECK(reads("  port\t15400\r\n", "port", "15400"));
}

static void
quotes_and_comments_are_not_part_of_a_value(void)
{
	CHECK(reads("a = 'x y' # comment", "a", "x y"));
	CHECK(reads("a = 'x''y'", "a", "x'y"));
	CHECK(reads("a = 'x\\'y\\\\z\\101'", "a", "x'y\\zA"));
	CHECK(reads("a = '#no comment'", "a", "#no comment"));
	CHECK(reads("a = on#comment", "a", "on"));
	CHECK(reads("a = ''", "a", ""));
	CHECK(reads("synchronous_standby_names = 'node1'\t# standby servers",
	    "synchronous_standby_names", "node1"));
}

static void
what_the_server_could_not_read_is_no_setting(void)
{
	CHECK(refuses(""));
	CHECK(refuses("# port = 1"));
	CHECK(refuses("port"));
	CHECK(refuses("port ="));
	CHECK(refuses("= 1"));
	CHECK(refuses("a = 'open"));
	CHECK(refuses("a = 'open\\"));
	CHECK(refuses("a = 1 2"));
	CHECK(refuses("a = 'x' y"));
	/* Without quotes a value has fewer signs. */
	CHECK(refuses("listen_addresses = *"));
	CHECK(refuses("listen_addresses = 10.0.0.1"));
	CHECK(refuses("listen_addresses = a,b"));
	CHECK(refuses("a = b.c"));
	CHECK(refuses("port: 15400"));
	CHECK(refuses("1port = 15400"));
	CHECK(refuses("-- port = 15400"));
}

static void
values_without_quotes_are_words_and_numbers(void)
{
	CHECK(reads("a = 10.5e-3ms", "a", "10.5e-3ms"));
	CHECK(reads("a = -0x1F", "a", "-0x1F"));
	CHECK(reads("a = 512MB", "a", "512MB"));
	CHECK(reads("a = en_US.UTF-8", "a", "en_US.UTF-8"));
	CHECK(reads("a = b.c.d", "a", "b.c.d"));
	CHECK(reads("x.y'z'", "x.y", "z"));
}

static bool
is_accepted(const char *text, const char *sentence)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct why why = { "" };
	bool ok;

	scratch_file(&scratch, "x.conf", text);
	ok = conf_file_is_accepted(&instance, "x.conf", &why);
	if (strstr(why.text, sentence) == NULL)
		printf("%s\n", why.text);
	CHECK_HAS(why.text, sentence);
	scratch_drop(&scratch);
	return ok;
}

static void
the_line_for_which_no_server_starts_is_told(void)
{
	CHECK(is_accepted("a = 1\r\n# \xca\xfd\n\tb '2'", ""));
	CHECK(!is_accepted("\xef\xbb\xbf# first\n",
	    "x.conf: it begins with a byte-order "
	    "mark, and openGauss does not"));
	CHECK(!is_accepted("a = 1\nport： 1\n", "line 2 of "));
	CHECK(!is_accepted("ｐort = 1\n", "its name has signs that no"));
	CHECK(!is_accepted("a = 1\nb = *\n", "start with it: b = *"));
	CHECK(!is_accepted("include 'y.conf'\n", "there is no such file"));
	CHECK(is_accepted("include 'x.conf'\ninclude_if_exists 'y'\n", ""));
	CHECK(!is_accepted("a = “on”\n", "its quotes are typographic"));
	CHECK(is_accepted("a = '“on”'\n", ""));
}

static void
what_does_not_fit_is_refused_not_cut(void)
{
	char line[CONF_VALUE_MAX + 32] = "a = '";

	memset(line + 5, 'x', CONF_VALUE_MAX);
	strcpy(line + 5 + CONF_VALUE_MAX, "'");
	CHECK(refuses(line));
	strcpy(line + 5 + CONF_VALUE_MAX - 1, "'");
	line[5] = 'y';
	CHECK(!refuses(line));
	memset(line, 'n', CONF_NAME_MAX);
	strcpy(line + CONF_NAME_MAX, " = 1");
	CHECK(refuses(line));
}

static void
of_two_settings_the_last_one_wins_without_regard_to_case(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct conf_setting settings[] = { { .name = "port" },
		{ .name = "application_name" }, { .name = "absent" } };
	struct why why = { "" };

	scratch_file(&scratch, "x.conf",
	    "port = 1\nApplication_Name = 'n1'\n#port = 2\nPORT 3\nport = '\n");
	CHECK(conf_file_read(&instance, "x.conf", settings, 3, &why));
	CHECK_STR(settings[0].value, "3");
	CHECK_STR(settings[1].value, "n1");
	CHECK(!settings[2].found && IS_EQ(settings[2].value[0], '\0'));
	scratch_drop(&scratch);
}

static void
a_fifo_in_place_of_the_file_hangs_nobody(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct conf_setting setting = { .name = "port" };
	struct why why = { "" };
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/fifo", scratch.datadir);
	CHECK_EQ(mkfifo(path, 0666), 0);
	CHECK(!conf_file_read(&instance, "fifo", &setting, 1, &why));
	CHECK(!conf_file_read(&instance, "none", &setting, 1, &why));
	CHECK_HAS(why.text, "No such file");
	scratch_drop(&scratch);
}

#define SAME    SETTING_IS_SAME
#define LOWERED SETTING_IS_LOWERED
#define CHANGED SETTING_IS_CHANGED

static void
a_number_is_the_same_in_any_unit(void)
{
	CHECK_EQ(conf_value_compare("1GB", "131072", "8kB"), SAME);
	CHECK_EQ(conf_value_compare("1024 MB", "131072", "8kB"), SAME);
	CHECK_EQ(conf_value_compare("131072", "131072", "8kB"), SAME);
	CHECK_EQ(conf_value_compare("12GB", "12582912", "kB"), SAME);
	CHECK_EQ(conf_value_compare("1min", "60000", "ms"), SAME);
	CHECK_EQ(conf_value_compare("1h", "3600", "s"), SAME);
	CHECK_EQ(conf_value_compare("0100", "100", ""), SAME);
}

static void
more_and_less_are_told_apart(void)
{
	CHECK_EQ(conf_value_compare("2GB", "131072", "8kB"), CHANGED);
	CHECK_EQ(conf_value_compare("512MB", "131072", "8kB"), LOWERED);
	CHECK_EQ(conf_value_compare("63", "64", ""), LOWERED);
	CHECK_EQ(conf_value_compare("0.5", "0.9", ""), LOWERED);
	CHECK_EQ(conf_value_compare("30s", "60000", "ms"), LOWERED);
}

static void
a_flag_is_the_same_in_any_spelling(void)
{
	CHECK_EQ(conf_value_compare("TRUE", "on", ""), SAME);
	CHECK_EQ(conf_value_compare("y", "on", ""), SAME);
	CHECK_EQ(conf_value_compare("1", "on", ""), SAME);
	CHECK_EQ(conf_value_compare("of", "off", ""), SAME);
	CHECK_EQ(conf_value_compare("no", "on", ""), CHANGED);
}

static void
words_and_what_the_server_chooses(void)
{
	CHECK_EQ(conf_value_compare("Hot_Standby", "hot_standby", ""), SAME);
	CHECK_EQ(conf_value_compare("archive", "hot_standby", ""), CHANGED);
	CHECK_EQ(conf_value_compare("-1", "2048", "8kB"), SAME);
	CHECK_EQ(conf_value_compare("10 apples", "10", ""), CHANGED);
	CHECK_EQ(conf_value_compare("", "10", ""), CHANGED);
}

CHECK_CASES(the_equals_sign_may_be_missing,
    quotes_and_comments_are_not_part_of_a_value,
    what_the_server_could_not_read_is_no_setting,
    values_without_quotes_are_words_and_numbers,
    the_line_for_which_no_server_starts_is_told,
    what_does_not_fit_is_refused_not_cut,
    of_two_settings_the_last_one_wins_without_regard_to_case,
    a_fifo_in_place_of_the_file_hangs_nobody, a_number_is_the_same_in_any_unit,
    more_and_less_are_told_apart, a_flag_is_the_same_in_any_spelling,
    words_and_what_the_server_chooses)
