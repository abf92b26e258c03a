/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/archive.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "lib/why.h"
#include "tests/unit/check.h"

#define HEADER_BYTES 20
#define ELF_BEGIN    "\177ELF\2\1\1\0\0\0\0\0\0\0\0\0\3\0"
#define FOR_X86      ELF_BEGIN "\76\0"
#define FOR_ARM      ELF_BEGIN "\267\0"
#define FOR_LOONG    ELF_BEGIN "\2\1"
#define SCRIPT       "#!/bin/sh\nexit 0\n###"

/* Commands that pack bin into the file "a". */
static const char *const layouts[] = {
	"tar -cf a bin",
	"tar -czf a ./bin",
	"tar -cjf Server.tar.bz2 ./bin && tar -czf a Server.tar.bz2",
	"tar -czf openGauss-Lite.bin ./bin && tar -czf a ./openGauss-Lite.bin",
};

static bool
is_named(const char *header, const char *name)
{
	const char *found = archive_program_machine(header, HEADER_BYTES);

	return found != NULL && IS_STR(found, name);
}

static void
the_header_names_the_processor(void)
{
	CHECK(is_named(FOR_X86, "x86_64"));
	CHECK(is_named(FOR_ARM, "aarch64"));
	CHECK(is_named(FOR_LOONG, "loongarch64"));
	CHECK(archive_program_machine(FOR_ARM, HEADER_BYTES - 1) == NULL);
	CHECK(archive_program_machine(ELF_BEGIN "\377\377", HEADER_BYTES) ==
	      NULL);
	CHECK(archive_program_machine(SCRIPT, HEADER_BYTES) == NULL);
}

static void
shell(const char *directory, const char *words)
{
	char command[256];

	snprintf(command, sizeof(command), "cd %s && %s", directory, words);
	CHECK_EQ(system(command), 0);
}

static bool
is_accepted(const char *header, const char *layout, struct why *why)
{
	char directory[] = "/tmp/gaussha-archive-XXXXXX", path[64];
	struct archive archive;
	FILE *program;
	bool accepted;

	if (mkdtemp(directory) == NULL)
		abort();
	shell(directory, "mkdir bin");
	snprintf(path, sizeof(path), "%s/bin/gs_initdb", directory);
	program = fopen(path, "w");
	CHECK(program != NULL &&
	      IS_EQ(fwrite(header, HEADER_BYTES, 1, program), 1) &&
	      IS_EQ(fclose(program), 0));
	shell(directory, layout);
	snprintf(path, sizeof(path), "%s/a", directory);
	accepted = archive_check(path, "", directory, &archive, why);
	if (accepted)
		CHECK(IS_EQ(lseek(archive.fd, 0, SEEK_CUR), 0) &&
		      IS_EQ(close(archive.fd), 0));
	shell(directory, "rm -rf bin a Server.tar.bz2 openGauss-Lite.bin");
	CHECK_EQ(rmdir(directory), 0);
	return accepted;
}

static void
an_archive_for_another_processor_is_refused(void)
{
	static const char *const headers[] = { FOR_X86, FOR_ARM };
	struct utsname host;
	struct why why;

	/* Only root can read the archive as another user. */
	check_need_root();
	CHECK_EQ(uname(&host), 0);
	for (size_t i = 0; i < sizeof(layouts) / sizeof(layouts[0]); i++) {
		CHECK(is_accepted(SCRIPT, layouts[i], &why));
		for (size_t j = 0; j < 2; j++) {
			bool is_own = is_named(headers[j], host.machine);

			CHECK_EQ(
			    is_accepted(headers[j], layouts[i], &why), is_own);
			CHECK(
			    is_own || (HAS_STR(why.text, "has openGauss for") &&
					  HAS_STR(why.text, host.machine)));
		}
	}
}

static void
a_change_after_the_check_is_not_unpacked(void)
{
	char directory[] = "/tmp/gaussha-archive-XXXXXX", path[64],
	     member[16] = "";
	struct archive archive;
	struct stat st;
	struct why why;

	check_need_root();
	CHECK(mkdtemp(directory) != NULL);
	shell(directory,
	    "mkdir bin && touch bin/gs_initdb && tar -cf a bin/gs_initdb && chown nobody a && chmod 664 a");
	snprintf(path, sizeof(path), "%s/a", directory);
	CHECK(archive_check(path, "", directory, &archive, &why));
	shell(directory, "echo changed >a && rm -r a bin");
	CHECK_EQ(read(archive.fd, member, 15), 15);
	CHECK_STR(member, "bin/gs_initdb");
	/* Programs of other users get this descriptor. */
	CHECK_EQ(write(archive.fd, "x", 1), -1);
	CHECK(IS_EQ(fstat(archive.fd, &st), 0) && IS_EQ(st.st_uid, 0) &&
	      IS_EQ(st.st_mode & 0777, 0600) && IS_EQ(st.st_nlink, 0));
	close(archive.fd);
	CHECK_EQ(rmdir(directory), 0);
}

static void
an_archive_is_compared_with_the_installed_server(void)
{
	char directory[] = "/tmp/gaussha-archive-XXXXXX", path[64], server[64];
	struct archive archive;
	struct why why;

	check_need_root();
	CHECK(mkdtemp(directory) != NULL);
	snprintf(path, sizeof(path), "%s/a", directory);
	snprintf(server, sizeof(server), "%s/bin/gaussdb", directory);
	for (size_t i = 0; i < sizeof(layouts) / sizeof(layouts[0]); i++) {
		shell(directory,
		    "mkdir bin && touch bin/gs_initdb && echo 1 >bin/gaussdb");
		shell(directory, layouts[i]);
		CHECK(archive_check(path, "", NULL, &archive, &why));
		CHECK(archive_has_server(&archive, server));
		shell(directory, "echo 2 >bin/gaussdb");
		CHECK(!archive_has_server(&archive, server));
		close(archive.fd);
		shell(directory,
		    "rm -rf bin a Server.tar.bz2 openGauss-Lite.bin");
	}
	CHECK_EQ(rmdir(directory), 0);
}

CHECK_CASES(an_archive_is_compared_with_the_installed_server,
    a_change_after_the_check_is_not_unpacked, the_header_names_the_processor,
    an_archive_for_another_processor_is_refused)
