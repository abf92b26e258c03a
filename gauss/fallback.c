/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/fallback.h"

#include <string.h>

#include "lib/field.h"
#include "lib/wire.h"

static const struct field fields[] = {
	{ NULL, FIELD_IS_TEXT(struct fallback, lacking) },
	{ NULL, FIELD_IS_NUMBER(struct fallback, last_s, 8) },
	{ NULL, FIELD_IS_TEXT(struct fallback, last) },
	{ NULL, FIELD_IS_FLAG(struct fallback, is_on_trial) },
	{ FIELD_END },
};

void
fallback_put(struct wire_out *out, const struct fallback *fallback)
{
	fields_put(out, fields, fallback);
}

void
fallback_get(struct wire_in *in, struct fallback *ret_fallback)
{
	fields_get(in, fields, ret_fallback);
	if (!in->ok)
		memset(ret_fallback, 0, sizeof(*ret_fallback));
}
