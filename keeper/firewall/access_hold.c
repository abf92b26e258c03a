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
#define LOOK_MS 5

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
} us;

static bool
find(void *library, const char *name, void *ret_function)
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

	if (library == NULL || !find(library, "nft_ctx_new", &make) ||
	    !find(library, "nft_ctx_buffer_error", &buffer_error) ||
	    !find(library, "nft_run_cmd_from_buffer", &ret_nftables->run))
		return false;
	ret_nftables->context = make(0);
	return ret_nftables->context != NULL &&
	       buffer_error(ret_nftables->context) == 0;
}

static bool
hold(const void *subject)
{
	struct nftables nftables = { 0 };

	(void)subject;
	(void)prctl(PR_SET_NAME, "gausshad-rules");
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == us.keeper &&
	    open_library(&nftables))
		for (;;) {
			if (sem_wait(&us.page->asked) != 0)
				continue;
			if (nftables.run(nftables.context, us.page->text) !=
				0 ||
			    us.page->is_last)
				break;
			atomic_store(&us.page->state, STATE_HOLDS);
		}
	atomic_store(&us.page->state, STATE_ENDS);
	return true;
}

static void
ended(void *context)
{
	(void)context;
	us.has_lost |=
	    atomic_exchange(&us.page->state, STATE_ENDS) == STATE_HOLDS;
}

void
access_hold_start(void)
{
	if (background_task_is_under_way(&us.child))
		return;
	us.page = background_task_share(us.page, sizeof(*us.page));
	if (us.page == NULL || sem_init(&us.page->asked, 1, 0) != 0)
		return;
	atomic_store(&us.page->state, STATE_NEW);
	us.keeper = getpid();
	us.child.may_be_left = true;
	background_task_begin(&us.child, hold, NULL, ended, NULL);
}

void
access_hold_set(const struct access_facts *facts)
{
	struct moment until = moment_after(moment_now(), SET_MS);

	if (!background_task_is_under_way(&us.child))
		return;
	if (atomic_exchange(&us.page->state, STATE_ASKED) == STATE_ENDS ||
	    !access_rules_write_held(facts, us.page->text))
		return;
	us.page->is_last = !access_facts_need_rules(facts);
	(void)sem_post(&us.page->asked);
	while (atomic_load(&us.page->state) == STATE_ASKED &&
	       moment_left_ms(until, moment_now()) > 0)
		(void)poll(NULL, 0, LOOK_MS);
}

bool
access_hold_is_in_force(void)
{
	return background_task_is_under_way(&us.child) &&
	       atomic_load(&us.page->state) == STATE_HOLDS;
}

void
access_hold_on_set(void)
{
	if (background_task_is_under_way(&us.child) &&
	    !access_hold_is_in_force())
		(void)kill(us.child.pid, SIGKILL);
}

bool
access_hold_has_lost(void)
{
	bool result = us.has_lost;

	us.has_lost = false;
	return result;
}
