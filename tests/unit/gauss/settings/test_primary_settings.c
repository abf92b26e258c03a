/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/primary_settings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/file_system.h"
#include "gauss/settings/conf_file.h"
#include "lib/why.h"
#include "tests/unit/check.h"

#define ENDS(local, remote)                                                    \
	"localhost=" local " localport=15401 localheartbeatport=15405 "        \
	"localservice=15404 remotehost=" remote                                \
	" remoteport=16401 remoteheartbeatport=16405 remoteservice=16404"

static const char conf[] =
    "port = 15400\n"
    "listen_addresses = 'localhost, 10.0.0.1'\n"
    "local_bind_address = '10.0.0.1'\n"
    "application_name = 'dn_6001'\n"
    "max_connections = 300   # many\n"
    "replconninfo1 = '" ENDS("10.0.0.1",
	"10.0.0.2") "'\n"
		    "replconninfo2 = '" ENDS("10.0.0.1", "10.0.0.3") "'\n";

static const struct standby_node third = {
	.name = "n3", .naddresses = 2, .addresses = { "127.0.0.1", "10.0.0.3" }
};

static void
the_primary_s_settings_become_those_of_another_node(void)
{
	char text[4096];
	struct why why;

	CHECK(primary_settings_adapt(conf, &third, text, sizeof(text), &why));
	CHECK(IS_PTR(strstr(text, "port = 15400\n"), text));
	CHECK_HAS(text, "max_connections = 300");
	CHECK_HAS(text, "listen_addresses = 'localhost,10.0.0.3'\n");
	CHECK_HAS(text, "local_bind_address = '10.0.0.3'\n");
	CHECK_HAS(text, "application_name = 'n3'\n");
	CHECK_LACKS(text, "dn_6001");
}

static void
the_other_nodes_are_seen_from_the_new_one(void)
{
	char text[4096];
	struct why why;

	CHECK(primary_settings_adapt(conf, &third, text, sizeof(text), &why));
	/* Its own ports are those that the primary has of it. */
	CHECK_HAS(text, "replconninfo1 = 'localhost=10.0.0.3 localport=16401 "
			"localheartbeatport=16405 localservice=16404 "
			"remotehost=10.0.0.2 remoteport=16401 "
			"remoteheartbeatport=16405 remoteservice=16404'\n");
	CHECK_HAS(text, "replconninfo2 = 'localhost=10.0.0.3 localport=16401 "
			"localheartbeatport=16405 localservice=16404 "
			"remotehost=10.0.0.1 remoteport=15401 "
			"remoteheartbeatport=15405 remoteservice=15404'\n");
}

static void
a_node_that_the_primary_does_not_name_gets_none(void)
{
	static const struct standby_node stranger = {
		.name = "n4", .naddresses = 1, .addresses = { "10.0.0.4" }
	};
	char text[4096];
	struct why why;

	CHECK(
	    !primary_settings_adapt(conf, &stranger, text, sizeof(text), &why));
	CHECK_HAS(why.text, "no replconninfo");
	CHECK(!primary_settings_adapt(conf, &third, text, 200, &why));
	CHECK_HAS(why.text, "too long");
}

static void
the_new_node_trusts_its_own_address_once(void)
{
	static const char wanted[] =
	    "host all omm 10.0.0.3/32 trust\nhost all all 0.0.0.0/0 md5\n";
	const char *other = strchr(wanted, '\n') + 1;
	char text[256];

	CHECK(primary_settings_adapt_hba(
	    conf, other, "omm", &third, text, sizeof(text)));
	CHECK_STR(text, wanted);
	CHECK(primary_settings_adapt_hba(
	    conf, wanted, "omm", &third, text, sizeof(text)));
	CHECK_STR(text, wanted);
	CHECK(
	    !primary_settings_adapt_hba(conf, other, "omm", &third, text, 40));
}

static bool
make_with(const char *line, char *ret_text, size_t size, struct why *why)
{
	char primarys[4096];

	snprintf(primarys, sizeof(primarys), "%s%s\n", conf, line);
	return primary_settings_adapt(primarys, &third, ret_text, size, why);
}

static void
no_value_of_the_primary_becomes_syntax(void)
{
	struct conf_setting listen = { .name = "listen_addresses" };
	char text[4096];
	struct why why;

	CHECK(make_with("listen_addresses = 'it''s,a\\\\b,10.0.0.1'", text,
	    sizeof(text), &why));
	conf_file_parse(text, &listen, 1);
	CHECK_STR(listen.value, "it's,a\\b,10.0.0.3");
	CHECK(make_with("replconninfo3 = '" ENDS("10.0.0.1", "a''b") "'", text,
	    sizeof(text), &why));
	CHECK_HAS(text, "remotehost=a''b ");
	CHECK(!make_with(
	    "local_bind_address = 'a\\nfsync=off'", text, sizeof(text), &why));
	CHECK_HAS(why.text, "local_bind_address");
}

static struct primary_files sent, received;
static struct primary_settings message;

static void
fill(char *file, size_t n, char first)
{
	for (size_t i = 0; i < n; i++)
		file[i] = (char)(first + (char)(i % 23));
	file[n] = '\0';
}

/* Returns the number of messages until the files were complete, or 0. */
static unsigned
transfer(void)
{
	for (unsigned n = 1; n < 200; n++) {
		primary_settings_cut(&sent, received.nreceived, &message);
		if (primary_settings_collect(&received, &message))
			return strcmp(sent.conf, received.conf) == 0 &&
				       strcmp(sent.hba, received.hba) == 0
				   ? n
				   : 0;
	}
	return 0;
}

static void
files_of_every_size_arrive_whole(void)
{
	static const size_t sizes[] = { 0, 1, PRIMARY_SETTINGS_HBA_MAX - 1,
		PRIMARY_SETTINGS_HBA_MAX, PRIMARY_SETTINGS_CONF_MAX,
		PRIMARY_SETTINGS_PIECE_MAX - 1, PRIMARY_SETTINGS_PIECE_MAX,
		CONF_FILE_MAX - 1 };
	const size_t n = sizeof(sizes) / sizeof(sizes[0]);

	for (size_t i = 0; i < n * n; i++) {
		fill(sent.conf, sizes[i / n], 'a');
		fill(sent.hba, sizes[i % n], 'A');
		CHECK_GT(transfer(), 0);
	}
	fill(sent.hba, CONF_FILE_HBA_MAX - 1, 'A');
	CHECK_GT(transfer(), 0);
}

static void
small_files_travel_as_in_earlier_releases(void)
{
	fill(sent.conf, PRIMARY_SETTINGS_CONF_MAX - 1, 'a');
	fill(sent.hba, PRIMARY_SETTINGS_HBA_MAX - 1, 'A');
	CHECK(IS_EQ(transfer(), 1) && IS_EQ(message.piece.kind, PIECE_NONE));
}

static void
files_that_change_on_the_way_are_not_mixed(void)
{
	fill(sent.conf, 20000, 'a');
	fill(sent.hba, 50000, 'A');
	primary_settings_cut(&sent, 0, &message);
	CHECK(!primary_settings_collect(&received, &message));
	sent.conf[0] = 'z';
	CHECK_GT(transfer(), 0);
}

static void
a_file_above_the_limit_is_refused_by_its_name(void)
{
	char datadir[] = "/tmp/gaussha-large-XXXXXX", path[64];

	CHECK(mkdtemp(datadir) != NULL);
	snprintf(path, sizeof(path), "%s/pg_hba.conf", datadir);
	CHECK_EQ(mknod(path, S_IFREG | 0600, 0), 0);
	CHECK_EQ(truncate(path, CONF_FILE_HBA_MAX - 1), 0);
	CHECK(!primary_settings_read("no-such", datadir, "", 0, &message));
	CHECK_EQ(truncate(path, CONF_FILE_HBA_MAX), 0);
	CHECK(primary_settings_read("no-such", datadir, "", 0, &message));
	CHECK(IS_EQ(message.piece.kind, PIECE_REFUSED) &&
	      IS_NE(message.owner[0], '\0'));
	CHECK_STR(message.piece.text,
	    "the primary's pg_hba.conf exceeds the limit of 1024 kB");
	CHECK(IS_EQ(unlink(path), 0) && IS_EQ(rmdir(datadir), 0));
}

static void
comments_are_not_sent(void)
{
	char text[64];

	CHECK(primary_settings_strip(
	    "# a\n\n  # b\na = 1 # c\n\t\nb = 2", text, sizeof(text)));
	CHECK_STR(text, "a = 1 # c\nb = 2\n");
	CHECK(!primary_settings_strip("a = 1\nb = 2\n", text, 8));
}

/* It is a comment, which primary_settings_adapt() and earlier releases skip. */
static void
the_release_of_the_primary_is_sent_with_its_settings(void)
{
	char home[] = "/tmp/gaussha-home-XXXXXX", path[64],
	     name[RELEASE_NAME_MAX];
	FILE *file;

	CHECK(mkdtemp(home) != NULL);
	CHECK(!installation_read_release(home, getuid(), getgid(), name));
	snprintf(path, sizeof(path), "%s/version.cfg", home);
	file = fopen(path, "w");
	CHECK(file != NULL);
	fputs("openGauss-Server-6.0.2\n92.920\n", file);
	fclose(file);
	CHECK_EQ(chmod(home, 0755), 0);
	CHECK(installation_read_release(home, 65534, 65534, name));
	CHECK_STR(name, "6.0.2");
	CHECK_EQ(truncate(path, 9), 0);
	CHECK(!installation_read_release(home, 65534, 65534, name));
	CHECK(IS_EQ(unlink(path), 0) && IS_EQ(rmdir(home), 0));
	CHECK(primary_settings_release("# release 5.0.3\na = 1\n", name));
	CHECK_STR(name, "5.0.3");
	CHECK(!primary_settings_release("a = 1\n", name));
}

static void
a_file_system_that_should_be_mounted_is_found(void)
{
	char fstab[] = "/tmp/gaussha-fstab-XXXXXX", mount[PATH_MAX];
	int fd = mkstemp(fstab);
	FILE *file = fdopen(fd, "w");

	CHECK(file != NULL);
	fputs("/dev/a / ext4 defaults 0 1\n/dev/b /proc ext4 defaults 0 1\n"
	      "/dev/c /nowhere/data ext4 defaults 0 1\n",
	    file);
	fclose(file);
	CHECK(file_system_find_unmounted(fstab, "/nowhere/data/db", mount));
	CHECK_STR(mount, "/nowhere/data");
	CHECK(file_system_find_unmounted(fstab, "/nowhere/data", mount));
	CHECK(!file_system_find_unmounted(fstab, "/nowhere/data2", mount));
	CHECK(!file_system_find_unmounted(fstab, "/proc/db", mount));
	CHECK(!file_system_find_unmounted(
	    "/nowhere/fstab", "/nowhere/data/db", mount));
	unlink(fstab);
}

static void
an_unknown_system_identifier_shows_no_other_database(void)
{
	const char *named = "# release 5.0.3\n# system identifier 17\na = 1\n";

	CHECK(primary_settings_name_other_database(named, 18));
	CHECK(!primary_settings_name_other_database(named, 17));
	CHECK(!primary_settings_name_other_database(named, 0));
	CHECK(!primary_settings_name_other_database(
	    "# system identifier 0\n", 18));
	CHECK(!primary_settings_name_other_database(
	    "a = 1 # system identifier 17\n", 18));
}

static void
a_clone_has_the_settings_of_another_host(void)
{
	CHECK(primary_settings_are_of_other_host(conf, &third));
	CHECK(!primary_settings_are_of_other_host(
	    "replconninfo1 = 'localhost=10.0.0.1'\nReplConnInfo1 = 'localhost=10.0.0.3'\r\n",
	    &third));
	CHECK(!primary_settings_are_of_other_host(
	    "replconninfo1 = 'localhost=n3'\n#replconninfo2 = 'localhost=10.0.0.1'\n",
	    &third));
}

CHECK_CASES(a_clone_has_the_settings_of_another_host,
    the_primary_s_settings_become_those_of_another_node,
    the_other_nodes_are_seen_from_the_new_one,
    a_node_that_the_primary_does_not_name_gets_none, comments_are_not_sent,
    the_new_node_trusts_its_own_address_once,
    the_release_of_the_primary_is_sent_with_its_settings,
    no_value_of_the_primary_becomes_syntax, files_of_every_size_arrive_whole,
    small_files_travel_as_in_earlier_releases,
    files_that_change_on_the_way_are_not_mixed,
    a_file_above_the_limit_is_refused_by_its_name,
    a_file_system_that_should_be_mounted_is_found,
    an_unknown_system_identifier_shows_no_other_database)
