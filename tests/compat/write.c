/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * write - the samples of a release, by its own code.
 * usage: write DIRECTORY
 */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "cpg/keeper/fencing/addresses.h"
#include "cpg/registry.h"
#include "tests/compat/samples.h"

static bool
write_file(const char *name, const void *bytes, size_t n)
{
	FILE *file = fopen(name, "w");
	bool ok = file != NULL && n > 0 && fwrite(bytes, 1, n, file) == n;

	return file != NULL && fclose(file) == 0 && ok;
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
	addresses_init(".");
	return addresses_hold("192.0.2.1", moment_now()) &&
		       addresses_hold("2001:db8::1", moment_now())
		   ? EXIT_SUCCESS
		   : EXIT_FAILURE;
}
