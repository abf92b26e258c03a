/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * conf_line.h - parses one line of postgresql.conf; accepts and rejects the
 * same lines as openGauss's own scanner. Pure.
 */
#ifndef GAUSS_FILES_CONF_LINE_H
#define GAUSS_FILES_CONF_LINE_H

#include "gauss/files/conf_file.h"

enum conf_line {
	CONF_LINE_EMPTY, /* a blank line or a comment */
	CONF_LINE_SETS,
	CONF_LINE_TOO_LONG, /* for our buffers, not for the server */
	CONF_LINE_REFUSED,  /* the server does not start with such a line */
};

/*
 * Parses a line, with or without its newline. The returned name, value and end
 * are defined only for CONF_LINE_SETS. *ret_end is the end of the value, after
 * its closing quote.
 */
enum conf_line conf_line_parse(const char *line, char ret_name[CONF_NAME_MAX],
    char ret_value[CONF_VALUE_MAX], const char **ret_end);

#endif
