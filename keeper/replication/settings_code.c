/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/settings_code.h"

#include "gauss/files/primary_settings.h"
#include "keeper/message_code.h"
#include "lib/wire.h"

static void
put_piece(struct wire_out *out, const struct settings_piece *piece)
{
	size_t block = wire_begin_block(out);

	wire_put(out, piece->kind, 1);
	wire_put(out, piece->offset, 4);
	wire_put(out, piece->nconf, 4);
	wire_put(out, piece->nhba, 4);
	wire_put(out, piece->mark, 4);
	wire_put_text(out, piece->text);
	wire_end_block(out, block);
}

static bool
get_piece(struct wire_in *in, struct settings_piece *ret_piece)
{
	struct wire_in block;

	*ret_piece = (struct settings_piece){ .kind = PIECE_NONE };
	if (!wire_get_block(in, &block))
		return true;
	ret_piece->kind =
	    (enum piece_kind)wire_get_upto(&block, 1, PIECE_REFUSED);
	ret_piece->offset = (uint32_t)wire_get(&block, 4);
	ret_piece->nconf = (uint32_t)wire_get(&block, 4);
	ret_piece->nhba = (uint32_t)wire_get(&block, 4);
	ret_piece->mark = (uint32_t)wire_get(&block, 4);
	wire_get_text(&block, ret_piece->text, sizeof(ret_piece->text));
	return wire_is_read(&block);
}

size_t
settings_code_put(unsigned char *buf, size_t size, const char *database,
    const struct primary_settings *settings)
{
	struct wire_out out =
	    wire_begin(buf, size, MESSAGE_CODE_SETTINGS, database);

	wire_put_text(&out, settings->owner);
	wire_put_text(&out, settings->version);
	wire_put_text(&out, settings->conf);
	wire_put_text(&out, settings->hba);
	if (settings->piece.kind != PIECE_NONE)
		put_piece(&out, &settings->piece);
	return wire_end(&out);
}

bool
settings_code_get(
    const struct wire_packet *packet, struct primary_settings *ret_settings)
{
	struct wire_in in = packet->in;

	if (packet->kind != MESSAGE_CODE_SETTINGS)
		return false;
	wire_get_text(&in, ret_settings->owner, sizeof(ret_settings->owner));
	wire_get_text(
	    &in, ret_settings->version, sizeof(ret_settings->version));
	wire_get_text(&in, ret_settings->conf, sizeof(ret_settings->conf));
	wire_get_text(&in, ret_settings->hba, sizeof(ret_settings->hba));
	return wire_is_read(&in) && get_piece(&in, &ret_settings->piece);
}
