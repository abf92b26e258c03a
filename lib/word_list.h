/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * word_list.h - searches a list of words that are separated by spaces, such as
 * "restart failover". No list contains "". Pure.
 */
#ifndef LIB_WORD_LIST_H
#define LIB_WORD_LIST_H

#include <stdbool.h>

bool word_list_has(const char *list, const char *word);
bool word_list_has_any_case(const char *list, const char *word);

#endif
