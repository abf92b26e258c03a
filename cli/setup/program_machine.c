/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/program_machine.h"

#include <elf.h>
#include <string.h>

/* The C library of RHEL 8 does not have it. */
#ifndef EM_LOONGARCH
#define EM_LOONGARCH 258
#endif

#define AT_MACHINE offsetof(Elf64_Ehdr, e_machine)

const char *
program_machine(const char *bytes, size_t n)
{
	const unsigned char *byte = (const unsigned char *)bytes;

	if (n < AT_MACHINE + 2 || memcmp(bytes, ELFMAG, SELFMAG) != 0 ||
	    byte[EI_DATA] != ELFDATA2LSB)
		return NULL;
	switch (byte[AT_MACHINE] | byte[AT_MACHINE + 1] << 8) {
	case EM_X86_64:
		return "x86_64";
	case EM_AARCH64:
		return "aarch64";
	case EM_LOONGARCH:
		return "loongarch64";
	default:
		return NULL;
	}
}
