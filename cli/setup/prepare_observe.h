/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * prepare_observe.h - fills in struct prepare_facts without changing anything.
 */
#ifndef CLI_SETUP_PREPARE_OBSERVE_H
#define CLI_SETUP_PREPARE_OBSERVE_H

#include "cli/setup/prepare_facts.h"

/* port: that of the database. */
void prepare_observe(unsigned port, struct prepare_facts *ret_facts);

/* Tries openGauss's programs again, after their installation. */
void prepare_observe_installed(struct prepare_facts *facts);

/* Compares the password with the user's in /etc/shadow.  Returns false if that
 * is impossible. */
bool prepare_observe_same_password(const char *user, const char *password);

#endif
