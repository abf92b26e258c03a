/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/setting.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#include "tests/unit/check.h"

static struct config
pair(void)
{
	struct config config = { .has_device = true,
		.device_votes = 1,
		.self = 1,
		.nnodes = 2,
		.nodes = { { .id = 1, .votes = 1 }, { .id = 2, .votes = 1 } },
		.timeout_ms = 10000,
		.sync_timeout_ms = 2000 };

	return config;
}

static void
add(struct config *config, const char *name, const char *value)
{
	struct config_row *row = &config->rows[config->nrows++];

	snprintf(row->name, sizeof(row->name), "%s", name);
	snprintf(row->value, sizeof(row->value), "%s", value);
}

static struct setting
read_with(const char *name, const char *value)
{
	struct config config = pair();
	struct setting setting;

	if (strcmp(name, "address") != 0)
		add(&config, "address", "10.0.0.1");
	add(&config, name, value);
	setting_read(&config, &setting);
	return setting;
}

static bool
objects(const char *name, const char *value, const char *words)
{
	struct setting setting = read_with(name, value);

	return HAS_STR(setting.error.text, words);
}

static void
a_pair_with_a_gateway_is_sensible(void)
{
	struct setting setting = read_with("address", "10.0.0.1 fd99::1");

	CHECK_EQ(setting.error.text[0], '\0');
	CHECK_EQ(setting.warning.text[0], '\0');
	CHECK(IS_EQ(setting.ngateways, 2) && IS_EQ(setting.needed, 2));
	CHECK_EQ(setting.gateways[0].family, AF_INET);
	CHECK_EQ(setting.gateways[1].family, AF_INET6);
	CHECK(
	    IS_EQ(setting.rules.interval_ms, 300) && IS_EQ(setting.port, 5415));
	CHECK(setting.relays && !setting.is_single);
	CHECK_STR(setting.key_file, "/etc/corosync/authkey");
}

static void
senseless_values_are_told_and_the_rest_stands(void)
{
	struct setting setting;

	CHECK(objects("address", "", "address"));
	CHECK(objects("address", "gateway.example", "gateway.example"));
	CHECK(objects("interval_ms", "0", "interval_ms"));
	CHECK(objects("interval_ms", "soon", "interval_ms"));
	CHECK(objects("tries_down", "21", "tries_down"));
	CHECK(objects("relay", "maybe", "relay"));
	CHECK(objects("single", "maybe", "single"));
	CHECK(!read_with("single", "maybe").is_single);
	CHECK(read_with("single", "yes").is_single);
	setting = read_with("relay", "required");
	CHECK(setting.relays && !setting.is_single);
	CHECK_STR(setting.error.text, "");
	CHECK(objects("needed", "2", "more than there are"));
	setting = read_with("interval_ms", "0");
	CHECK(IS_EQ(setting.ngateways, 1) &&
	      IS_EQ(setting.rules.interval_ms, 300));
}

static void
no_two_halves_can_have_enough_gateways(void)
{
	struct config config = pair();
	struct setting setting;

	add(&config, "address", "10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4");
	add(&config, "needed", "2");
	setting_read(&config, &setting);
	CHECK_EQ(setting.needed, 3);
	CHECK_HAS(setting.error.text, "more than half");
}

static void
what_lets_a_minority_act_is_refused(void)
{
	struct config config = pair();
	struct setting setting;

	add(&config, "address", "10.0.0.1");
	snprintf(config.not_exclusive, sizeof(config.not_exclusive),
	    "auto_tie_breaker");
	setting_read(&config, &setting);
	CHECK_HAS(setting.error.text, "auto_tie_breaker");
	config.not_exclusive[0] = '\0';
	config.device_votes = 3;
	setting_read(&config, &setting);
	CHECK_HAS(setting.error.text, "one vote");
	config.device_votes = 1;
	config.nodes[1].votes = 2;
	setting_read(&config, &setting);
	CHECK_HAS(setting.error.text, "every node");
}

static void
what_could_be_better_is_told(void)
{
	struct config config = pair();
	struct setting setting = read_with("adress", "10.0.0.1");

	CHECK_HAS(setting.warning.text, "adress");
	CHECK_EQ(setting.error.text[0], '\0');
	add(&config, "address", "10.0.0.1");
	config.sync_timeout_ms = 30000;
	setting_read(&config, &setting);
	CHECK_HAS(setting.warning.text, "sync_timeout");
	config.sync_timeout_ms = 2000;
	config.waits_for_all = true;
	setting_read(&config, &setting);
	CHECK_HAS(setting.warning.text, "wait_for_all");
}

CHECK_CASES(a_pair_with_a_gateway_is_sensible,
    senseless_values_are_told_and_the_rest_stands,
    no_two_halves_can_have_enough_gateways, what_lets_a_minority_act_is_refused,
    what_could_be_better_is_told)
