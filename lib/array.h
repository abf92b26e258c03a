/* SPDX-License-Identifier: GPL-2.0-or-later */
/* array.h - loops over the elements of an array. */
#ifndef LIB_ARRAY_H
#define LIB_ARRAY_H

/* Runs the following statement with a pointer to each of the first n elements.
 * The array may be NULL if n is 0. */
#define EACH_OF(element, array, n)                                             \
	for (__typeof__((array)[0]) *element = (array);                        \
	     (n) > 0 && element < (array) + (n); element++)

/* The same for all rows of a table. */
#define ARRAY_EACH(element, array)                                             \
	EACH_OF (element, array, sizeof(array) / sizeof((array)[0]))

#endif
