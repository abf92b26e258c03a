/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/pooler_code.h"

#include <string.h>

#include "lib/text.h"

#define KIND_PAUSED 1

void
pooler_order_format(
    const struct pooler_order *order, char ret_text[POOLER_ORDER_MAX])
{
	snprintf(ret_text, POOLER_ORDER_MAX, "group %s\ndatabase %s\n",
	    order->group, order->database);
	for (unsigned i = 0; i < order->npoolers; i++)
		(void)text_append(ret_text, POOLER_ORDER_MAX, "pooler %s\n",
		    order->poolers[i]);
}

static bool
skip_key(struct text_line *line, const char *key)
{
	size_t n = strlen(key);

	if (strncmp(line->at, key, n) != 0)
		return false;
	line->at += n;
	line->length -= n;
	return true;
}

static bool
copy_value(struct text_line line, char *ret_value, size_t size)
{
	if (!line.has_newline || line.length >= size)
		return false;
	memcpy(ret_value, line.at, line.length);
	ret_value[line.length] = '\0';
	return true;
}

static bool
parse_order_line(struct text_line line, struct pooler_order *order)
{
	if (skip_key(&line, "group "))
		return copy_value(line, order->group, WIRE_NAME_MAX);
	if (skip_key(&line, "database "))
		return copy_value(line, order->database, WIRE_NAME_MAX);
	if (skip_key(&line, "pooler "))
		return order->npoolers < POOLERS_MAX &&
		       copy_value(line, order->poolers[order->npoolers++],
			   CONNINFO_MAX);
	return true;
}

bool
pooler_order_parse(const char *text, struct pooler_order *ret_order)
{
	struct text_line line;

	memset(ret_order, 0, sizeof(*ret_order));
	while (text_next_line(&text, &line))
		if (!parse_order_line(line, ret_order))
			return false;
	return wire_is_name(ret_order->group) &&
	       wire_is_name(ret_order->database) && ret_order->npoolers > 0;
}

size_t
pooler_message_put(unsigned char *buf, size_t size, unsigned paused)
{
	struct wire_out out =
	    wire_begin(buf, size, KIND_PAUSED, WIRE_NO_DATABASE);

	wire_put(&out, paused, 4);
	return wire_end(&out);
}

bool
pooler_message_get(const void *bytes, size_t nbytes, unsigned *ret_paused)
{
	struct wire_packet packet;

	if (wire_open(bytes, nbytes, &packet) != WIRE_GOOD ||
	    packet.kind != KIND_PAUSED)
		return false;
	*ret_paused = (unsigned)wire_get(&packet.in, 4);
	return wire_is_read(&packet.in);
}
