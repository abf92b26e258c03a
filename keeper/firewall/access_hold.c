/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_hold.h"

#include <dlfcn.h>
#include <poll.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "keeper/firewall/access_facts.h"
#include "keeper/firewall/access_rules.h"
#include "lib/background_task.h"

#define LIBRARY "libnftables.so.1"
#define SET_MS  3000
#define POLL_MS 5

enum state { STATE_NEW, STATE_ASKED, STATE_HOLDS, STATE_ENDS };

/* Shared by the keeper, the child and the task that writes the rules. */
struct page {
	sem_t asked;
	atomic_int state;
	bool is_last; /* the text only deletes the table */
	char text[ACCESS_RULES_TEXT_MAX];
};

struct nftables {
	void *context;
	int (*run)(void *context, const char *text);
};

static struct {
	struct background_task child;
	struct page *page;
	pid_t keeper;
	bool has_lost;
} holder;

static bool
find_symbol(void *library, const char *name, void *ret_function)
{
	void *symbol = dlsym(library, name);

	memcpy(ret_function, &symbol, sizeof(symbol));
	return symbol != NULL;
}

/* The library comes with nft, which may be missing. Its errors are not shown,
 * because they are normal on an old system. */
static bool
open_library(struct nftables *ret_nftables)
{
	void *library = dlopen(LIBRARY, RTLD_NOW | RTLD_LOCAL);
	void *(*make)(uint32_t flags);
	int (*buffer_error)(void *context);

	if (library == NULL || !find_symbol(library, "nft_ctx_new", &make) ||
	    !find_symbol(library, "nft_ctx_buffer_error", &buffer_error) ||
	    !find_symbol(
		library, "nft_run_cmd_from_buffer", &ret_nftables->run))
		return false;
	ret_nftables->context = make(0);
	return ret_nftables->context != NULL &&
	       buffer_error(ret_nftables->context) == 0;
}

static bool
hold_table(const void *subject)
{
	struct nftables nftables = { 0 };

	(void)subject;
	(void)prctl(PR_SET_NAME, "gausshad-rules");
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 &&
	    getppid() == holder.keeper && open_library(&nftables))
		for (;;) {
			if (sem_wait(&holder.page->asked) != 0)
				continue;
			if (nftables.run(nftables.context, holder.page->text) !=
				0 ||
			    holder.page->is_last)
				break;
			atomic_store(&holder.page->state, STATE_HOLDS);
		}
	atomic_store(&holder.page->state, STATE_ENDS);
	return true;
}

static void
holder_ended(void *context)
{
	(void)context;
	holder.has_lost |=
	    atomic_exchange(&holder.page->state, STATE_ENDS) == STATE_HOLDS;
}

void
access_hold_start(void)
{
	if (background_task_is_under_way(&holder.child))
		return;
	holder.page = background_task_share(holder.page, sizeof(*holder.page));
	if (holder.page == NULL || sem_init(&holder.page->asked, 1, 0) != 0)
		return;
	atomic_store(&holder.page->state, STATE_NEW);
	holder.keeper = getpid();
	holder.child.may_be_left = true;
	background_task_begin(
	    &holder.child, hold_table, NULL, holder_ended, NULL);
}

void
access_hold_set(const struct access_facts *facts)
{
	struct moment until = moment_after(moment_now(), SET_MS);

	if (!background_task_is_under_way(&holder.child))
		return;
	if (atomic_exchange(&holder.page->state, STATE_ASKED) == STATE_ENDS ||
	    !access_rules_write_held(facts, holder.page->text))
		return;
	holder.page->is_last = !access_facts_need_rules(facts);
	(void)sem_post(&holder.page->asked);
	while (atomic_load(&holder.page->state) == STATE_ASKED &&
	       moment_left_ms(until, moment_now()) > 0)
		(void)poll(NULL, 0, POLL_MS);
}

bool
access_hold_is_in_force(void)
{
	return background_task_is_under_way(&holder.child) &&
	       atomic_load(&holder.page->state) == STATE_HOLDS;
}

void
access_hold_on_set(void)
{
	if (background_task_is_under_way(&holder.child) &&
	    !access_hold_is_in_force())
		(void)kill(holder.child.pid, SIGKILL);
}

bool
access_hold_has_lost(void)
{
	bool result = holder.has_lost;

	holder.has_lost = false;
	return result;
}
