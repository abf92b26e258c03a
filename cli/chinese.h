/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * chinese.h - the Chinese translations of the help texts.
 * tests/agent/test_help.py reports missing, unused and too wide translations.
 */
#ifndef CLI_CHINESE_H
#define CLI_CHINESE_H

/* Returns the translation in UTF-8, or NULL if there is none. */
const char *chinese_find(const char *english);

#endif
