/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/decide_end.h"

#include "gauss/sessions/decide_sent.h"
#include "gauss/sessions/drain.h"

enum end
decide_end(const struct drain *drain)
{
	if (drain->nsenders == 0 || drain->end.bytes == 0 ||
	    !drain->repairs_pages)
		return END_SHUT_DOWN;
	if (drain->nclients > 0)
		return END_CLIENTS_FIRST;
	return decide_sent(drain->senders, drain->nsenders, drain->end)
		   ? END_KILL
		   : END_LATER;
}
