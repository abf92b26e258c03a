/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/primary_settings.h"

#include <stdlib.h>
#include <string.h>

#include "keeper/features/access/settings_exchange.h"
#include "keeper/services/database/database_send.h"
#include "lib/wire.h"
#include "protocol/messages.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* The input is a sequence of messages, each behind a byte with its length. */
int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct primary_settings settings;
	static struct primary_files files;

	files.nreceived = 0;
	while (size > 0 && data[0] < size) {
		size_t n = data[0];
		struct wire_packet packet = {
			.kind = message_rows[PACKET_SETTINGS].format.kind,
			.in = { data + 1, n, 0, true }
		};

		if (MESSAGE_GET(&packet, PACKET_SETTINGS, &settings) &&
		    primary_settings_collect(&files, &settings) &&
		    (strlen(files.conf) >= sizeof(files.conf) ||
			strlen(files.hba) >= sizeof(files.hba)))
			abort();
		data += n + 1;
		size -= n + 1;
	}
	if (primary_settings_name_other_database(files.conf, 0) ||
	    primary_settings_are_of_other_host(
		files.conf, &(struct standby_node){ .naddresses = 0 }))
		abort();
	return 0;
}
