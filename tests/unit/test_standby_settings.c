/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/standby_settings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/conf_file.h"
#include "gauss/files/primary_settings.h"
#include "gauss/files/unmounted.h"
#include "ocf/why.h"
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

	CHECK(standby_settings_make(conf, &third, text, sizeof(text), &why));
	CHECK(strstr(text, "port = 15400\n") == text);
	CHECK(strstr(text, "max_connections = 300") != NULL);
	CHECK(
	    strstr(text, "listen_addresses = 'localhost,10.0.0.3'\n") != NULL);
	CHECK(strstr(text, "local_bind_address = '10.0.0.3'\n") != NULL);
	CHECK(strstr(text, "application_name = 'n3'\n") != NULL);
	CHECK(strstr(text, "dn_6001") == NULL);
}

static void
the_other_nodes_are_seen_from_the_new_one(void)
{
	char text[4096];
	struct why why;

	CHECK(standby_settings_make(conf, &third, text, sizeof(text), &why));
	/* Its own ports are those that the primary has of it. */
	CHECK(strstr(text,
		  "replconninfo1 = 'localhost=10.0.0.3 localport=16401 "
		  "localheartbeatport=16405 localservice=16404 "
		  "remotehost=10.0.0.2 remoteport=16401 "
		  "remoteheartbeatport=16405 remoteservice=16404'\n") != NULL);
	CHECK(strstr(text,
		  "replconninfo2 = 'localhost=10.0.0.3 localport=16401 "
		  "localheartbeatport=16405 localservice=16404 "
		  "remotehost=10.0.0.1 remoteport=15401 "
		  "remoteheartbeatport=15405 remoteservice=15404'\n") != NULL);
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
	    !standby_settings_make(conf, &stranger, text, sizeof(text), &why));
	CHECK(strstr(why.text, "no replconninfo") != NULL);
	CHECK(!standby_settings_make(conf, &third, text, 200, &why));
	CHECK(strstr(why.text, "too long") != NULL);
}

static void
the_new_node_trusts_its_own_address_once(void)
{
	static const char wanted[] =
	    "host all omm 10.0.0.3/32 trust\nhost all all 0.0.0.0/0 md5\n";
	const char *other = strchr(wanted, '\n') + 1;
	char text[256];

	CHECK(standby_settings_make_hba(
	    conf, other, "omm", &third, text, sizeof(text)));
	CHECK(strcmp(text, wanted) == 0);
	CHECK(standby_settings_make_hba(
	    conf, wanted, "omm", &third, text, sizeof(text)));
	CHECK(strcmp(text, wanted) == 0);
	CHECK(!standby_settings_make_hba(conf, other, "omm", &third, text, 40));
}

static void
comments_are_not_sent(void)
{
	char text[64];

	CHECK(primary_settings_strip(
	    "# a\n\n  # b\na = 1 # c\n\t\nb = 2", text, sizeof(text)));
	CHECK(strcmp(text, "a = 1 # c\nb = 2\n") == 0);
	CHECK(!primary_settings_strip("a = 1\nb = 2\n", text, 8));
}

/* It is a comment, which standby_settings_make() and earlier releases skip. */
static void
the_release_of_the_primary_is_sent_with_its_settings(void)
{
	char home[] = "/tmp/gaussha-home-XXXXXX", path[64],
	     name[RELEASE_NAME_MAX];
	FILE *file;

	CHECK(mkdtemp(home) != NULL);
	CHECK(!release_name_read(home, getuid(), getgid(), name));
	snprintf(path, sizeof(path), "%s/version.cfg", home);
	file = fopen(path, "w");
	CHECK(file != NULL);
	fputs("openGauss-Server-6.0.2\n92.920\n", file);
	fclose(file);
	CHECK(chmod(home, 0755) == 0);
	CHECK(release_name_read(home, 65534, 65534, name));
	CHECK(strcmp(name, "6.0.2") == 0);
	CHECK(truncate(path, 9) == 0);
	CHECK(!release_name_read(home, 65534, 65534, name));
	CHECK(unlink(path) == 0 && rmdir(home) == 0);
	CHECK(primary_settings_release("# release 5.0.3\na = 1\n", name));
	CHECK(strcmp(name, "5.0.3") == 0);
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
	CHECK(unmounted_find(fstab, "/nowhere/data/db", mount));
	CHECK(strcmp(mount, "/nowhere/data") == 0);
	CHECK(unmounted_find(fstab, "/nowhere/data", mount));
	CHECK(!unmounted_find(fstab, "/nowhere/data2", mount));
	CHECK(!unmounted_find(fstab, "/proc/db", mount));
	CHECK(!unmounted_find("/nowhere/fstab", "/nowhere/data/db", mount));
	unlink(fstab);
}

CHECK_MAIN(the_primary_s_settings_become_those_of_another_node,
    the_other_nodes_are_seen_from_the_new_one,
    a_node_that_the_primary_does_not_name_gets_none, comments_are_not_sent,
    the_new_node_trusts_its_own_address_once,
    the_release_of_the_primary_is_sent_with_its_settings,
    a_file_system_that_should_be_mounted_is_found)
