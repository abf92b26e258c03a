/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * write - the samples of a release, by its own code.
 * usage: write DIRECTORY
 */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "keeper/core/lease/addresses.h"
#include "protocol/registry.h"
#include "tests/unit/compat/samples.h"
#include "tests/unit/lone_keeper.h"

static struct keeper keeper;

#define NOBODY 65534

static bool
write_file(const char *name, const void *bytes, size_t n)
{
	FILE *file = fopen(name, "w");
	bool ok = file != NULL && n > 0 && fwrite(bytes, 1, n, file) == n;

	return file != NULL && fclose(file) == 0 && ok;
}

/* The mark is written as the owner of a data directory, who is never root. */
static bool
write_restore_mark(void)
{
	static const char name[] = "gaussha.restored";
	static struct instance data = { .datadir =
					    "/tmp/gaussha-write-XXXXXX" };
	char text[256];
	struct why why;
	ssize_t n;

	data.uid = geteuid() == 0 ? NOBODY : geteuid();
	data.gid = geteuid() == 0 ? NOBODY : getegid();
	if (mkdtemp(data.datadir) == NULL ||
	    chown(data.datadir, data.uid, data.gid) != 0 ||
	    !restore_mark_write(&data, &sample_restore_mark, &why))
		return false;
	n = small_file_read(data.datadir, name, text, sizeof(text));
	return small_file_remove(data.datadir, name) == 0 &&
	       rmdir(data.datadir) == 0 && n > 0 &&
	       write_file(name, text, (size_t)n);
}

int
main(int argc, char **argv)
{
	static unsigned char buf[SAMPLE_MAX];
	int n = saved_state_format(&sample_memory, (char *)buf, sizeof(buf));

	if (argc != 2 || chdir(argv[1]) != 0) {
		fprintf(stderr, "usage: write DIRECTORY\n");
		return EXIT_FAILURE;
	}
	if (!write_file("db.state", buf, (size_t)n))
		return EXIT_FAILURE;
	for (size_t i = 0; i < SAMPLES_COUNT; i++)
		if (!write_file(samples[i].name, buf, samples[i].write(buf)))
			return EXIT_FAILURE;
	registry_init(".");
	registry_save("db", &sample_registration);
	registry_save("region", &sample_region_registration);
	if (!write_restore_mark() ||
	    defect_file_write(".", "db", &sample_defects) != 0 ||
	    !write_file("lease", &sample_handover, sizeof(sample_handover)))
		return EXIT_FAILURE;
	lone_keeper_init(&keeper, ".");
	addresses_init(&keeper);
	return addresses_hold(&keeper, "192.0.2.1", moment_now()) &&
		       addresses_hold(&keeper, "2001:db8::1", moment_now())
		   ? EXIT_SUCCESS
		   : EXIT_FAILURE;
}
