/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fnv1a.h - the FNV-1a hash. It does not resist deliberate collisions.
 */
#ifndef LIB_FNV1A_H
#define LIB_FNV1A_H

#include <stddef.h>
#include <stdint.h>

#define FNV1A_BEGIN UINT32_C(2166136261)

uint32_t fnv1a(const char *text);

/* Adds n bytes to a hash, which is FNV1A_BEGIN at first. */
uint32_t fnv1a_add(uint32_t hash, const char *text, size_t n);

#endif
