# SPDX-License-Identifier: GPL-2.0-or-later
# The targets that run tests; doc/developers/testing.md.  The markers of the
# cases say which target runs them.  ONLY=words selects cases by name, and
# JOURNAL=file records their results.

# Two cores carry two labs.  Most cases of make check need none.
WORKERS ?= $(if $(filter check,$@),3,2)
PYTEST   = /usr/bin/python3 -m pytest $(if $(ONLY),--only="$(ONLY)") $(if $(JOURNAL),--journal=$(JOURNAL)) \
           $(if $(SHARD),--shard=$(SHARD))
TOGETHER = $(PYTEST) -n $(WORKERS)

# A long run continues until its journal is deleted.  SHARD=i/n runs one of n parts, which
# has a journal of its own.
RUN_NAME = $(if $(SHARD),$(subst /,of,$(SHARD)),all).tsv
SUM_UP   = /usr/bin/python3 -m tests.harness.results sum $(JOURNAL) "$(JOURNAL)$(if $(ONLY),$(comma) only $(ONLY)):"

# $(call resumed,pytest's command): leaves out the cases that have passed according to JOURNAL.
resumed = $(1) --resume; $(SUM_UP) $$?

# $(call in_two_passes,options): the cases that can share the host, then those
# that need it alone.  In the first pass, the cases without a lab run beside two labs,
# and the long computations get the CPU time that is left, which may be none.  After the
# labs, all workers finish them.  Cases that have passed according to JOURNAL are left out.
SHARING = not (real or vm or bench or alone or computes)
in_two_passes = earlier=$$(cat $(JOURNAL) 2>/dev/null | wc -l); \
    tests/lab/harness/idle $(PYTEST) $(1) --resume --timeout=0 -m computes >$(BUILD)/computes.log & computing=$$!; \
    $(PYTEST) $(1) --resume -m '$(SHARING) and one_host' & beside=$$!; \
    trap 'kill $$computing $$beside' INT TERM; \
    $(TOGETHER) $(1) --resume -m '$(SHARING) and not one_host'; together=$$?; \
    [ $$together -le 1 ] || { kill $$computing $$beside; exit $$together; }; \
    wait $$beside; on_one_host=$$?; kill $$computing 2>/dev/null; wait $$computing; trap - INT TERM; \
    $(TOGETHER) $(1) --resume --no-retry-after=$$earlier -m computes; computed=$$?; \
    $(PYTEST) $(1) --resume -m 'not real and not vm and alone'; alone=$$?; \
    $(SUM_UP) $$together $$on_one_host $$computed $$alone

check: deps-check
	@echo "check: building, which takes some minutes the first time"
	$(Q)$(MAKE) $(IN_PARALLEL) check-programs
	$(Q)$(TOGETHER) --tier=quick --tier=smoke

lint: deps-lint
	$(Q)$(MAKE) $(IN_PARALLEL) all $(BUILD)/protocol_page
	$(Q)$(TOGETHER) tests/host/lint

lint-quick:
	$(Q)$(MAKE) $(IN_PARALLEL) all $(BUILD)/protocol_page
	$(Q)$(TOGETHER) tests/host/lint --tier=quick

# Each fuzzer runs FOR seconds, or with FOR=seeded on a fixed series of inputs.
FOR ?= 30
fuzz: deps-fuzz
	$(Q)$(MAKE) $(IN_PARALLEL) fuzzers
	$(Q)FOR=$(FOR) $(PYTEST) tests/unit/fuzz

# The rotating cases.  ONLY also selects among the other cases of the lab's suites.
# BUDGET=seconds [HISTORY=file] chooses as CI does: tests/lab/harness/ci_choice.py.
MORE = --tier=rotating $(if $(ONLY),--tier=smoke --tier=release) \
    $(if $(BUDGET),--tier=release --budget=$(BUDGET) $(if $(HISTORY),--history="$(HISTORY)"))
more: JOURNAL ?= $(BUILD)/more.tsv
more: more-programs
	$(Q)rm -f $(BUILD)/more.tsv
	$(Q)$(call in_two_passes,$(MORE))
more-programs: deps-check
	$(Q)$(MAKE) $(IN_PARALLEL) check-programs
	$(Q)$(MAKE) $(IN_PARALLEL) released $(BROKEN) $(BUILD)/broken/SILENCE

# All but make real, make vm and make drills.
check-all: JOURNAL ?= $(BUILD)/check-all/$(RUN_NAME)
check-all: more-programs
	$(Q)$(MAKE) $(IN_PARALLEL) fuzzers
	$(Q)$(call in_two_passes,)

# make real GAUSSHOME=DIR: the cases of doc/developers/beliefs.md on a real openGauss.
# Each build of openGauss has its own journal.  make real-all runs all suites of the lab
# there, and ONLY selects among these.
real: $(if $(ONLY),real-all,real-beliefs)
real-installation:
	@test -n "$(GAUSSHOME)" || \
	    { echo "real: name an installation of openGauss, as in: make real GAUSSHOME=/opt/openGauss" >&2; exit 2; }
	@test -x "$(GAUSSHOME)/bin/gaussdb" && test ! -d "$(GAUSSHOME)/lib/double" || \
	    { echo "real: GAUSSHOME must name a real openGauss, with bin/gaussdb; '$(GAUSSHOME)' does not" >&2; exit 2; }
REAL_RELEASE = $(shell LD_LIBRARY_PATH="$(GAUSSHOME)/lib" "$(GAUSSHOME)/bin/gaussdb" -V | \
    grep -om1 '[0-9]\+\.[0-9.]\+' | head -1)-$(firstword $(shell cksum <"$(GAUSSHOME)/bin/gaussdb"))
real-beliefs: JOURNAL ?= $(BUILD)/real/$(REAL_RELEASE)-$(RUN_NAME)
real-beliefs: real-installation
	$(Q)$(MAKE) --no-print-directory lab-programs
	$(Q)$(call resumed,GAUSSHOME="$(abspath $(GAUSSHOME))" $(TOGETHER) -m belief)
real-all: real-installation
	$(Q)$(MAKE) $(IN_PARALLEL) more-programs
	$(Q)GAUSSHOME="$(abspath $(GAUSSHOME))" $(PYTEST) --timeout=3600 -m 'not quick and not vm' -k 'not test_broken' \
	    $(if $(UPGRADE_ARCHIVE),,--ignore=tests/cluster/real/test_real_upgrade.py) \
	    --ignore=tests/cluster/upgrade/test_upgrade_opengauss.py \
	    --ignore=tests/cluster/heal tests/lab/demo tests/cluster
.PHONY: real-installation real-beliefs real-all

lab-programs: deps-lab
	@echo "lab: building, which takes some minutes the first time"
	$(Q)$(MAKE) $(IN_PARALLEL) lab

demo: lab-programs
	$(Q)tests/lab/demo/demo

# make chaos [DURATION=seconds] [SEED=n] [NODES=3..5]: faults at random, the
# clients' histories judged; make chaos-broken: products that it must find out.
DURATION ?= 300
SEED     ?= 1
chaos: lab-programs
	$(Q)packaging/deps drivers
	$(Q)tests/cluster/chaos/chaos $(DURATION) $(SEED) $(NODES)
chaos-broken: lab-programs
	$(Q)$(MAKE) $(IN_PARALLEL) $(BROKEN) $(BUILD)/broken/SILENCE
	$(Q)$(PYTEST) tests/cluster/chaos/test_broken.py

# make bench: the table of clients' waits, then the drills and the limits on time of all tests.
# With ONLY=name or RUNS=n, only the table.  tests/bench/bench explains TOLERATE, BESIDE and PEER.
bench: lab-programs
	$(Q)packaging/deps drivers
	$(if $(BESIDE),$(Q)tests/unit/compat/build optimized)
	$(Q)ONLY="$(ONLY)" RUNS="$(RUNS)" tests/bench/bench
	$(if $(ONLY)$(RUNS),,$(Q)$(MAKE) --no-print-directory bench-limits)
bench-limits: JOURNAL ?= $(BUILD)/bench-limits/$(RUN_NAME)
bench-limits: more-programs
	$(if $(ONLY),,$(Q)SPEED=1 $(MAKE) --no-print-directory test)
	$(Q)$(call resumed,$(PYTEST) --speed -m 'speed and not real and not vm')

# make bench-beside [RUNS=n]: the last release and this tree, in turns.
bench-beside: lab-programs
	$(Q)tests/unit/compat/build optimized
	$(Q)tests/bench/beside $(RUNS)

# Everyday disturbances, each with a limit.  Here ONLY is one phrase.
drills: lab-programs
	$(Q)$(PYTEST) --speed -rfEP tests/bench/drills --only="$$(printf %s "$(ONLY)" | tr -cs A-Za-z0-9 _)"

# What heals in minutes; tests/cluster/heal/README.md.
heal: lab-programs
	$(Q)$(PYTEST) -rfEP tests/cluster/heal

# make platforms [ONLY="SYSTEM SUITE"]: on the programs of several systems, of
# which those that the host has not are made in build/systems.  SYSTEM may also
# be the path of a root directory.
platforms: deps-platforms
	$(Q)$(MAKE) $(IN_PARALLEL) lab released
	$(Q)tests/host/platforms/platforms $(ONLY)

# Virtual machines with their own kernel; tests/cluster/vm/README.md.  POLICY=dir enforces that
# policy of SELinux in them.
vm: JOURNAL ?= $(BUILD)/vm/$(if $(POLICY),enforcing-)$(RUN_NAME)
vm: vm-programs
	$(Q)$(call resumed,$(PYTEST) tests/cluster/vm)
vm-programs: deps-vm
	$(Q)$(MAKE) --no-print-directory deb last-release
	$(Q)$(MAKE) $(IN_PARALLEL) double $(BUILD)/writer $(BUILD)/vm/starve $(BUILD)/vm/slow_clock.so

sanitized:
	$(Q)$(MAKE) $(IN_PARALLEL) all unit SAN=1 WERROR=1

format:
	$(Q)clang-format -i $$(git ls-files -co --exclude-standard '*.[ch]')

.PHONY: check lint lint-quick fuzz more more-programs check-all real lab-programs demo chaos chaos-broken \
        bench bench-limits bench-beside drills heal platforms vm vm-programs sanitized format
