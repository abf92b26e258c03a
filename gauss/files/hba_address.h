/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hba_address.h - adds and removes the rules of pg_hba.conf for a node's
 * address. Pure.
 */
#ifndef GAUSS_FILES_HBA_ADDRESS_H
#define GAUSS_FILES_HBA_ADDRESS_H

#include <stddef.h>
#include <sys/types.h>

/*
 * Duplicates each rule for the address `from` as a rule for `to`, unless that
 * exists already; removes nothing. Returns the new text's length, 0 if nothing
 * was added, or -1 if it does not fit.
 */
ssize_t hba_address_add(const char *text, const char *from, const char *to,
    char *ret_text, size_t size);

/*
 * Adds "host all USER ADDRESS/32 trust" before the first rule for TCP, because
 * the first rule that matches decides. The result is as above.
 */
ssize_t hba_address_trust(const char *text, const char *user,
    const char *address, char *ret_text, size_t size);

/* Removes every rule that hba_address_trust() would add. */
ssize_t hba_address_distrust(const char *text, const char *user,
    const char *address, char *ret_text, size_t size);

#endif
