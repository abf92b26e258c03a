/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * findings_text.h - prints findings for people: a line each, and the remedy
 * below it.
 */
#ifndef CLI_CHECK_FINDINGS_TEXT_H
#define CLI_CHECK_FINDINGS_TEXT_H

#include <stdio.h>

struct findings;

void findings_text_print(const struct findings *findings, FILE *out);

#endif
