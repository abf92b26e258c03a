/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gs_ctl_words.h - summarizes gs_ctl's output in one sentence.
 */
#ifndef GAUSS_PROGRAMS_GS_CTL_WORDS_H
#define GAUSS_PROGRAMS_GS_CTL_WORDS_H

#include <stddef.h>

/*
 * Copies the last line of gs_ctl's output that gives a reason; without one, the
 * last line that reports success or failure; otherwise "". The prefix
 * "[time][pid][node][gs_ctl]: " and the final full stop are removed, and the
 * text is truncated to size.
 */
void gs_ctl_words_last(const char *output, char *ret_words, size_t size);

#endif
