/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check.c - records the operands of comparisons, and prints them if a check
 * fails. Recording leaves errno alone.
 */
#include "tests/unit/check.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

enum { KEPT = 16, TEXT_MAX = 4096, BYTES_SHOWN = 16 };

/* Operands are copied, because a helper may free them before its check ends. */
struct operand {
	long double number;
	char bytes[TEXT_MAX];
	size_t length; /* may exceed TEXT_MAX */
};

static struct comparison {
	enum kind { NUMBERS, POINTERS, TEXTS, BYTES } kind;
	unsigned long serial;
	const char *op;
	bool holds;
	size_t offset; /* of the first byte that differs */
	struct operand a, b;
} kept[KEPT];
static unsigned long ncompared;

int check_failures;

static struct comparison *
record(enum kind kind, const char *op, bool holds)
{
	struct comparison *new = &kept[ncompared % KEPT];

	new->serial = ncompared++;
	new->kind = kind;
	new->op = op;
	new->holds = holds;
	return new;
}

static void
copy(struct operand *to, const void *bytes, size_t length)
{
	to->length = length;
	memcpy(to->bytes, bytes, length < TEXT_MAX ? length : TEXT_MAX);
}

bool
check_numbers(long double a, const char *op, long double b, bool holds)
{
	struct comparison *new = record(NUMBERS, op, holds);

	new->a.number = a;
	new->b.number = b;
	return holds;
}

bool
check_pointers(const void *a, const void *b)
{
	struct comparison *new = record(POINTERS, "==", a == b);

	new->a.number = (uintptr_t)a;
	new->b.number = (uintptr_t)b;
	return a == b;
}

static bool
record_texts(const char *a, const char *op, const char *b, size_t n, bool holds)
{
	struct comparison *new = record(TEXTS, op, holds);

	n = n > TEXT_MAX ? TEXT_MAX + 1 : n;
	copy(&new->a, a, strnlen(a, n));
	copy(&new->b, b, strnlen(b, n));
	return holds;
}

bool
check_texts(const char *a, const char *b, size_t n)
{
	return record_texts(a, "equals", b, n, strncmp(a, b, n) == 0);
}

bool
check_part(const char *text, const char *part)
{
	const char *found = strstr(text, part);

	/* Of a long text, the piece around the match is shown. */
	if (found != NULL && found - text > TEXT_MAX / 2)
		text = found - TEXT_MAX / 2;
	return record_texts(text, "contains", part, SIZE_MAX, found != NULL);
}

bool
check_bytes(const void *a, const void *b, size_t n)
{
	bool holds = memcmp(a, b, n) == 0;
	struct comparison *new = record(BYTES, "equals", holds);
	const char *left = a, *right = b;
	size_t at = 0;

	while (!holds && left[at] == right[at])
		at++;
	n = n - at < BYTES_SHOWN ? n - at : BYTES_SHOWN;
	new->offset = at;
	copy(&new->a, left + at, n);
	copy(&new->b, right + at, n);
	return holds;
}

static void
print_text(const struct operand *text)
{
	putchar('"');
	for (size_t i = 0; i < text->length && i < TEXT_MAX; i++) {
		unsigned char c = (unsigned char)text->bytes[i];

		if (c == '\n')
			printf("\\n");
		else
			printf(c < ' ' ? "\\x%02x" : "%c", c);
	}
	printf(text->length > TEXT_MAX ? "\"..." : "\"");
}

static void
print_operand(enum kind kind, const struct operand *operand)
{
	switch (kind) {
	case NUMBERS:
		printf("%.20Lg", operand->number);
		break;
	case POINTERS:
		printf("%p", (void *)(uintptr_t)operand->number);
		break;
	case TEXTS:
		print_text(operand);
		break;
	case BYTES:
		for (size_t i = 0; i < operand->length; i++)
			printf("%02x", (unsigned char)operand->bytes[i]);
		break;
	}
}

static void
print_comparison(const struct comparison *comparison)
{
	printf("  %s: ", comparison->holds ? "true" : "false");
	if (comparison->kind == BYTES)
		printf("from byte %zu, ", comparison->offset);
	print_operand(comparison->kind, &comparison->a);
	printf(" %s ", comparison->op);
	print_operand(comparison->kind, &comparison->b);
	putchar('\n');
}

unsigned long
check_begin(void)
{
	return ncompared;
}

void
check_end(bool holds, unsigned long first, const char *path, int line,
    const char *text)
{
	if (!holds) {
		check_failures++;
		printf("%s:%d: failed: %s\n", path, line, text);
		for (unsigned long i = first; i < ncompared; i++)
			if (kept[i % KEPT].serial == i)
				print_comparison(&kept[i % KEPT]);
	}
	/* An enclosing check does not print these comparisons. */
	ncompared = first;
}

bool
check_wants_speed(void)
{
	const char *speed = getenv("SPEED");

	return speed != NULL && strcmp(speed, "1") == 0;
}
