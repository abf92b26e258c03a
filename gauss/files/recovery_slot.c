/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/recovery_slot.h"

#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner_euid.h"

#define STATE_MAX 8192

/* Length of the two flags at the end, and number of semicolons in the shortest
 * text. */
#define FLAGS      4
#define SEMICOLONS 3

/*
 * The state file of a slot for an archive ends with a text:
 * "OBS;address;bucket;key;secret;prefix;is_recovery;votes" or
 * "NAS;prefix;is_recovery;votes". Both flags are 0 or 1. The state files of
 * other slots end with binary numbers.
 */
bool
recovery_slot_is_one(const char *bytes, size_t n)
{
	const char *flags = bytes + n - FLAGS;
	unsigned nsemicolons = 0;

	if (n < FLAGS || memcmp(flags, ";1;", 3) != 0 ||
	    (flags[3] != '0' && flags[3] != '1'))
		return false;
	while (n > 0 && bytes[n - 1] >= ' ' && bytes[n - 1] <= '~')
		nsemicolons += bytes[--n] == ';';
	return nsemicolons >= SEMICOLONS;
}

/* Accepts the names that the server accepts for slots; other files are
 * ignored. */
static bool
is_name(const char *name)
{
	size_t n = strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_-.?");

	return name[0] != '.' && name[n] == '\0' && n < RECOVERY_SLOT_MAX;
}

static bool
is_marked(const char *slots, const char *name)
{
	char path[PATH_MAX], state[STATE_MAX];
	ssize_t n;

	if (snprintf(path, sizeof(path), "%s/%s", slots, name) >=
	    (int)sizeof(path))
		return false;
	n = small_file_read(path, "state", state, sizeof(state));
	return n > 0 && recovery_slot_is_one(state, (size_t)n);
}

bool
recovery_slot_find(
    const struct instance *instance, char ret_name[RECOVERY_SLOT_MAX])
{
	char slots[PATH_MAX + 16];
	const struct dirent *entry;
	struct owner_euid guise;
	DIR *directory;
	bool found = false;

	if (!owner_euid_take(instance, &guise))
		return false;
	snprintf(slots, sizeof(slots), "%s/pg_replslot", instance->datadir);
	directory = opendir(slots);
	while (
	    directory != NULL && !found && (entry = readdir(directory)) != NULL)
		if (is_name(entry->d_name) && is_marked(slots, entry->d_name)) {
			strcpy(ret_name, entry->d_name);
			found = true;
		}
	if (directory != NULL)
		closedir(directory);
	owner_euid_drop(&guise);
	return found;
}
