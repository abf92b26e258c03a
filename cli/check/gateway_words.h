/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gateway_words.h - what gaussha-quorumd will log about its section of
 * corosync.conf.  Pure.
 */
#ifndef CLI_CHECK_GATEWAY_WORDS_H
#define CLI_CHECK_GATEWAY_WORDS_H

struct config;
struct why;

/* rows: the options of that section.  *ret_objection is an error, *ret_hint a
 * warning; both are "" if the section is fine. */
void gateway_words(
    const struct config *rows, struct why *ret_objection, struct why *ret_hint);

#endif
