/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * create_observe.h - fills in struct create_facts without changing anything.
 */
#ifndef CLI_SETUP_CREATE_OBSERVE_H
#define CLI_SETUP_CREATE_OBSERVE_H

#include "cli/setup/create_facts.h"

struct arguments;

void create_observe(
    const struct arguments *arguments, struct create_facts *ret_facts);

#endif
