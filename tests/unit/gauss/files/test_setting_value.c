/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/conf_file.h"

#include "tests/unit/check.h"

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

CHECK_CASES(a_number_is_the_same_in_any_unit, more_and_less_are_told_apart,
    a_flag_is_the_same_in_any_spelling, words_and_what_the_server_chooses)
