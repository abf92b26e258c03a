/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/params.h"

#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static struct why why;

static bool
fits(unsigned standbys, unsigned acks, unsigned least)
{
	struct opengauss_params params = { .metadatabase = "",
		.replication_access = "",
		.regions = "",
		.sync_standbys = standbys,
		.sync_acks = acks,
		.sync_least = least };

	return params_fit(&params, &why);
}

static void
numbers_that_fit_are_taken(void)
{
	CHECK(fits(2, 1, 1));
	CHECK(fits(3, 2, 1));
	CHECK(fits(1, 1, 0));
	CHECK(fits(0, 0, 0));
}

static void
more_acknowledgements_than_standbys_are_refused(void)
{
	CHECK(!fits(1, 2, 1));
	CHECK(IS_PTR(strstr(why.text, "sync_acks=2"), why.text));
	CHECK_HAS(why.text, "sync_standbys=1");
}

static void
a_least_at_which_writes_would_not_stop_is_refused(void)
{
	CHECK(!fits(2, 1, 2));
	CHECK(IS_PTR(strstr(why.text, "sync_least=2"), why.text));
	CHECK_HAS(why.text, "sync_acks=1");
}

static bool
takes_metadatabase(const char *text)
{
	struct opengauss_params params = {
		.metadatabase = text, .replication_access = "", .regions = ""
	};

	/* A failover does not need it. */
	CHECK(params_fit(&params, &why));
	return params_metadatabase_fits(&params, &why);
}

static void
a_metadatabase_is_named_without_its_password(void)
{
	CHECK(takes_metadatabase("host=meta dbname=ha user=gaussha"));
	CHECK(takes_metadatabase("service=meta"));
	CHECK(takes_metadatabase("postgresql://gaussha@m1,m2/ha"));
	CHECK(!takes_metadatabase("host=meta password=secret"));
	CHECK_STR(why.text,
	    "metadatabase: password must not stand in it, where "
	    "everybody reads it: name a passfile or a service");
	CHECK(!takes_metadatabase("postgresql://gaussha:secret@meta/ha"));
	CHECK(!takes_metadatabase("host=meta sslpassword=secret"));
	CHECK(!takes_metadatabase("meta"));
	CHECK(IS_PTR(strstr(why.text, "metadatabase: "), why.text));
	CHECK(!takes_metadatabase("hots=meta"));
}

static uint64_t
invalid_with(const char *name, const char *value)
{
	const char *texts[OPENGAUSS_NPARAMS] = { "/data" };

	texts[__builtin_ctzll(params_set_of(name))] = value;
	return params_find_invalid(texts, &why);
}

static void
an_invalid_value_affects_only_its_group(void)
{
	static const char *const rows[][3] = {
		{ "sync_standbys", "0", "sync_standbys sync_acks sync_least" },
		{ "sync_least", "one", "sync_standbys sync_acks sync_least" },
		{ "sync_zones", "az1=1", "zones sync_zones" },
		{ "mode", "light", "mode regions" },
		{ "replication_access", "node", "replication_access" },
		{ "local_access", "Owner", "local_access" },
		{ "metadatabase", "meta", "metadatabase" },
		{ "upgrade", "soon", "upgrade" },
		{ "datadir", "", "datadir" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		CHECK_EQ(invalid_with(rows[i][0], rows[i][1]),
		    params_set_of(rows[i][2]));
		CHECK_HAS(why.text, rows[i][0]);
	}
	CHECK_EQ(invalid_with("sync_least", "0"), 0);
	CHECK_STR(why.text, "");
}

CHECK_CASES(an_invalid_value_affects_only_its_group, numbers_that_fit_are_taken,
    more_acknowledgements_than_standbys_are_refused,
    a_least_at_which_writes_would_not_stop_is_refused,
    a_metadatabase_is_named_without_its_password)
