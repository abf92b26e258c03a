/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/kept_copy.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/conf_file.h"
#include "gauss/files/kept_directory.h"
#include "gauss/files/kept_settings.h"
#include "gauss/files/owner_file.h"
#include "gauss/instance.h"
#include "gauss/owner_euid.h"
#include "gauss/programs/process.h"
#include "lib/why.h"

#define CONF "postgresql.conf"
/* The socket is in the copy, which only its owner can enter. */
#define HBA_RULES "local all all trust\n"

static char text[CONF_FILE_MAX], changed[CONF_FILE_MAX];

/* result: of a function of owner_file.h */
static bool
check(const struct instance *instance, const char *name, ssize_t result,
    struct why *why)
{
	if (result < 0)
		why_set(why, "%s in %.300s cannot be changed: %s", name,
		    instance->datadir, strerror((int)-result));
	return result >= 0;
}

static bool
read_conf(const struct instance *instance, struct why *why)
{
	return check(instance, CONF,
	    owner_file_read(instance, CONF, text, sizeof(text)), why);
}

static bool
write_conf(const struct instance *instance, struct why *why)
{
	return check(instance, CONF,
	    owner_file_write(instance, CONF, changed, strlen(changed)), why);
}

bool
kept_copy_has_workers(const struct instance *instance)
{
	static char names[CONF_FILE_MAX];
	char path[PATH_MAX + 32];

	snprintf(
	    path, sizeof(path), "%s/bin/cluster_guc.conf", instance->gausshome);
	return owner_file_read(instance, path, names, sizeof(names)) > 0 &&
	       strstr(names, "\n" KEPT_SETTINGS_WORKERS "|") != NULL;
}

/* The settings are written last: they prove that the rest was done. */
bool
kept_copy_isolate(const struct instance *copy, struct why *why)
{
	const struct kept_settings settings = { copy->datadir,
		kept_copy_has_workers(copy) };

	if (!read_conf(copy, why))
		return false;
	if (!kept_settings_isolate(text, &settings, changed, sizeof(changed)))
		return check(copy, CONF, -EFBIG, why);
	if (strcmp(text, changed) == 0)
		return true;
	if (process_runs_server(copy)) {
		why_set(why,
		    "a server with other settings runs in %.200s: run gaussha copy close %.200s",
		    copy->datadir, copy->datadir);
		return false;
	}
	return kept_directory_relink(copy, why) &&
	       instance_remove_signal_files(copy, why) &&
	       /* Another server may have that pid by now. */
	       check(copy, "postmaster.pid",
		   owner_file_remove(copy, "postmaster.pid"), why) &&
	       check(copy, KEPT_SETTINGS_HBA,
		   owner_file_write(
		       copy, KEPT_SETTINGS_HBA, HBA_RULES, strlen(HBA_RULES)),
		   why) &&
	       write_conf(copy, why);
}

static DIR *
open_parent(const struct instance *instance, int nparent)
{
	struct owner_euid guise;
	char path[PATH_MAX];
	DIR *parent;

	snprintf(path, sizeof(path), "%.*s", nparent, instance->datadir);
	if (!owner_euid_take(instance, &guise))
		return NULL;
	parent = opendir(path);
	owner_euid_drop(&guise);
	return parent;
}

/* The owner can rename nothing in a directory that it cannot read. */
bool
kept_copy_isolate_all(const struct instance *instance, struct why *why)
{
	static struct instance copy;
	const char *own = instance->datadir;
	const int nparent = (int)(strrchr(own, '/') - own) + 1;
	DIR *parent = open_parent(instance, nparent);
	const struct dirent *entry;
	bool ok = true;

	if (parent == NULL)
		return true;
	copy = *instance;
	while ((entry = readdir(parent)) != NULL)
		if (snprintf(copy.datadir, PATH_MAX, "%.*s%s", nparent, own,
			entry->d_name) < PATH_MAX &&
		    entry->d_type != DT_LNK &&
		    kept_directory_is_copy(copy.datadir) &&
		    kept_directory_origin_length(copy.datadir) == strlen(own) &&
		    strncmp(copy.datadir, own, strlen(own)) == 0)
			ok = kept_copy_isolate(&copy, why) && ok;
	closedir(parent);
	return ok;
}

bool
kept_copy_is_isolated(const struct instance *instance)
{
	return read_conf(instance, NULL) && kept_settings_are_isolated(text);
}

bool
kept_copy_release(const struct instance *instance, struct why *why)
{
	if (!kept_directory_relink(instance, why))
		return false;
	if (!kept_copy_is_isolated(instance))
		return true;
	if (!kept_settings_undo(text, changed, sizeof(changed)))
		return check(instance, CONF, -EFBIG, why);
	return write_conf(instance, why) &&
	       check(instance, KEPT_SETTINGS_HBA,
		   owner_file_remove(instance, KEPT_SETTINGS_HBA), why);
}

/* A file that the copy does not have is no failure. */
static bool
return_file(const struct instance *instance, const char *copy, const char *name)
{
	char path[KEPT_DIRECTORY_MAX + CONF_VALUE_MAX + 16];
	ssize_t n;

	snprintf(path, sizeof(path), "%s/%s", copy, name);
	n = owner_file_read(instance, path, changed, sizeof(changed));
	return n == -ENOENT || (n >= 0 && owner_file_write(instance, name,
					      changed, (size_t)n) == 0);
}

bool
kept_copy_return_keys(const struct instance *instance, const char *copy)
{
	static const char *const usual[] = { "server.crt", "server.key",
		"server.key.cipher", "server.key.rand", "cacert.pem" };
	struct conf_setting named[] = { { .name = "ssl_cert_file" },
		{ .name = "ssl_key_file" }, { .name = "ssl_ca_file" },
		{ .name = "ssl_crl_file" } };
	const unsigned nnamed = sizeof(named) / sizeof(named[0]);
	bool ok = true;

	for (size_t i = 0; i < sizeof(usual) / sizeof(usual[0]); i++)
		ok = return_file(instance, copy, usual[i]) && ok;
	if (!conf_file_read(instance, CONF, named, nnamed, NULL))
		return false;
	for (unsigned i = 0; i < nnamed; i++)
		if (named[i].value[0] != '\0' &&
		    strchr(named[i].value, '/') == NULL)
			ok = return_file(instance, copy, named[i].value) && ok;
	return ok;
}
