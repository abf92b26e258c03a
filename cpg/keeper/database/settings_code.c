/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/keeper/database/settings_code.h"

#include "cpg/keeper/database/message_code.h"
#include "cpg/wire.h"
#include "gauss/files/primary_settings.h"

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
	return wire_is_read(&in);
}
