/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/link_text.h"

#include <stdio.h>
#include <string.h>

#include "cpg/link/narrow_text.h"

#define NAMES_MAX 160

const char *
link_text_name(const struct config *config, uint32_t id)
{
	unsigned place = config_place(config, id);

	return place < CONFIG_NODES_MAX ? config->nodes[place].name : "others";
}

static void
list_names(
    const struct config *config, uint32_t nodes, char ret_names[NAMES_MAX])
{
	size_t n = 0;

	ret_names[0] = '\0';
	for (unsigned i = 0;
	     i < config->nnodes && i < CONFIG_NODES_MAX && n < NAMES_MAX; i++)
		if ((nodes >> i & 1) != 0)
			n += (size_t)snprintf(ret_names + n, NAMES_MAX - n,
			    "%s%s", n > 0 ? ", " : "", config->nodes[i].name);
}

/* Describes the broken links of the first node that does not receive the
 * messages of all others. */
static void
tell_broken(const struct hearing *hearing, const struct config *config,
    uint32_t alive, struct why *ret_why)
{
	char names[NAMES_MAX];

	why_set(ret_why, "%s", "");
	for (unsigned i = 0; i < hearing->nnodes; i++) {
		uint32_t unheard = hearing->nodes[i].word.deaf & alive;
		uint32_t mutual = 0;

		if ((alive >> i & 1) == 0 || unheard == 0)
			continue;
		for (unsigned j = 0; j < hearing->nnodes; j++)
			mutual |= (unheard >> j & 1 &
				      hearing->nodes[j].word.deaf >> i)
				  << j;
		list_names(config, mutual != 0 ? mutual : unheard, names);
		why_set(ret_why,
		    mutual != 0 ? "%s and %s do not hear each other"
				: "%s does not hear %s",
		    config->nodes[i].name, names);
		return;
	}
}

static void
tell_outside(const struct hearing *hearing, const struct config *config,
    uint32_t outside, uint32_t alive, struct why *ret_why)
{
	struct why broken;
	char names[NAMES_MAX];

	tell_broken(hearing, config, alive, &broken);
	*ret_why = broken;
	if ((outside & alive) == 0)
		return;
	list_names(config, outside & alive, names);
	if (broken.text[0] == '\0')
		why_set(&broken, "%s", "a link between two nodes was broken");
	why_set(ret_why,
	    "%.200s: the cluster goes on without %s until every node hears "
	    "every other one",
	    broken.text, names);
}

void
link_text(const struct hearing *hearing, const struct config *config,
    uint32_t outside, struct moment now, struct why *ret_why)
{
	uint32_t alive = hearing_alive(hearing, now);
	struct why narrow, broken;
	/* A node outside is still named after it was fenced. */
	uint32_t named = narrow_text(hearing, config, alive | outside, &narrow);
	char names[NAMES_MAX];

	tell_outside(hearing, config, outside & ~named, alive, &broken);
	list_names(config, outside & named, names);
	why_set(ret_why, "%s%s%s%s%s", broken.text,
	    broken.text[0] != '\0' && named != 0 ? "; " : "", narrow.text,
	    names[0] != '\0' ? ": the cluster goes on without " : "", names);
}
