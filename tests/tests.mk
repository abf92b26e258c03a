# SPDX-License-Identifier: GPL-2.0-or-later
# Builds the programs of the tests.  The Makefile includes this file.

# For a make that runs on all cores, unless the caller has chosen a number of jobs.
IN_PARALLEL = --no-print-directory $(if $(filter -j%,$(MAKEFLAGS)),,-j$(shell nproc))

CLIENTS := tests/cluster/chaos/client tests/lab/writer
$(foreach folder,$(CLIENTS),$(eval $(call archive,$(folder))))

# The world of the simulator of whole keepers.
KEEPERSIM := $(call objects,$(filter-out %/main.c %/seams.c tests/simulators/keepersim/stories%,$(wildcard tests/simulators/keepersim/*.c)))

## Unit tests.

# A folder of tests/unit is one program.  Each file in mocked/ replaces functions
# of the product, so it is a program of its own.
UNIT_SOURCES := $(sort $(shell find tests/unit -name 'test_*.c'))
UNIT_MOCKED  := $(filter tests/unit/mocked/%,$(UNIT_SOURCES))
UNIT_FOLDERS := $(sort $(dir $(filter-out $(UNIT_MOCKED),$(UNIT_SOURCES))))
UNIT         := $(UNIT_MOCKED:%.c=$(BUILD)/%) $(UNIT_FOLDERS:%=$(BUILD)/%cases)

# Optimizing the cases would take longer than running them, except for the
# searches in fencing/.
$(BUILD)/tests/unit/%.o: ALL_CFLAGS += -O0 -g1 -Wp,-U_FORTIFY_SOURCE
$(BUILD)/tests/unit/fencing/%.o: ALL_CFLAGS += -O2

# A program depends on its folder, so that the cases of a deleted file go away.
$(foreach folder,$(UNIT_FOLDERS),$(eval \
    $(BUILD)/$(folder)cases: $(folder) $(call objects,$(wildcard $(folder)*.c))))
$(UNIT_MOCKED:%.c=$(BUILD)/%): %: %.o
# These replace single functions, not whole files.
$(filter %/test_device_worker %/test_failed_address %/test_launch %/test_pcs_version %/test_reloads $(BUILD)/tests/unit/mocked/test_walk_%,$(UNIT)): \
    private ALL_LDFLAGS += -Wl,--allow-multiple-definition
$(BUILD)/tests/unit/simulated/cases: $(KEEPERSIM)
$(BUILD)/tests/unit/simulated/cases: private ALL_LDFLAGS += @tests/simulators/keepersim/system.flags
$(UNIT): $(call objects,$(wildcard tests/unit/*.c)) $(call archives,$(FOLDERS) $(CLIENTS))
	$(Q)$(CC) $(ALL_LDFLAGS) $(sort $(filter %.o,$^)) -Wl,--start-group $(filter %.a,$^) -Wl,--end-group -o $@ \
	    $(COMMAND_LIBS) -lpq $(DAEMON_LIBS)

unit: $(UNIT)
	@:

# make test [ONLY=words]: tests/unit/README.md.  Package builds run it with
# UNITS=--unprivileged.  It needs only what building needs.
test:
	$(Q)$(MAKE) $(IN_PARALLEL) unit
	$(Q)tests/units --self-contained $(UNITS) --only '$(ONLY)' $(UNIT)

## Clients, simulators and stand-ins.

# The client that writes, and the judge of what it wrote.
$(BUILD)/writer: $(BUILD)/tests/lab/writer/main.o $(call archives,tests/lab/writer)
	$(LINK) -lpq

# A client of the chaos test, and keepers and a quorum device that it must find out.
$(BUILD)/chaos-client: $(BUILD)/tests/cluster/chaos/client/main.o $(call archives,$(CLIENTS))
	$(LINK) -lpq
BROKEN := $(addprefix $(BUILD)/broken/,GRANT BARRIER NAMES)
$(BROKEN:=.o): $(BUILD)/broken/%.o: tests/cluster/chaos/broken.c
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) -DLEFT_OUT=$* -c $< -o $@
$(BROKEN): %: %.o tests/cluster/chaos/broken.flags $(BUILD)/keeper/dispatch/main.o $(SHARED)
	$(LINK) @tests/cluster/chaos/broken.flags $(DAEMON_LIBS)
$(BUILD)/broken/SILENCE: $(BUILD)/tests/cluster/chaos/broken_vote.o $(BUILD)/quorumd/main.o $(SHARED)
	@mkdir -p $(@D)
	$(LINK) -Wl,--wrap=decide_tie_living $(DAEMON_LIBS)

# A keeper of a later release, for a cluster of today's.
$(BUILD)/later/gausshad: $(BUILD)/tests/unit/compat/later.o $(BUILD)/keeper/dispatch/main.o $(SHARED)
	@mkdir -p $(@D)
	$(LINK) -Wl,--wrap=wire_end -Wl,--wrap=own_report_make $(DAEMON_LIBS)

# The simulator of small worlds links the keeper's own decisions and record,
# compiled with small bounds; the seams leave one rule out at a time.
SIM := $(wildcard tests/simulators/sim/*.c) cpg/partition.c gauss/lsn.c keeper/core/promotion/decide_loss.c \
    keeper/core/promotion/decide_promotion.c keeper/core/promotion/promotion.c \
    keeper/core/record/decide_view.c keeper/core/record/electors.c keeper/core/record/record.c \
    keeper/core/record/rule.c keeper/core/record/view.c \
    keeper/core/region/decide_region.c keeper/core/sync/decide_build.c \
    keeper/core/promotion/decide_refusal.c keeper/core/sync/decide_sync_names.c \
    keeper/core/sync/rule_change.c lib/translate.c lib/why.c
$(BUILD)/small/%.o: %.c tests/simulators/sim/bounds.flags
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) -fno-lto @tests/simulators/sim/bounds.flags -c $< -o $@
$(BUILD)/sim: $(SIM:%.c=$(BUILD)/small/%.o) tests/simulators/sim/seams.flags
	$(LINK) -fno-lto @tests/simulators/sim/seams.flags

# What the same parts cost with 32 nodes: build/scale, a table.  The linker takes
# what it needs from these files; the other folders do not depend on the bounds.
SCALE := cpg/partition.c protocol/messages.c keeper/features/pacemaker/decide_score.c \
    keeper/services/group/peers.c keeper/services/group/report.c protocol/report_code.c \
    keeper/services/group/reach.c keeper/services/group/wal_progress.c keeper/core/record/decide_view.c \
    keeper/core/record/electors.c keeper/core/record/record.c keeper/core/record/rule.c \
    keeper/core/record/view.c keeper/services/store/history.c \
    $(wildcard keeper/core/promotion/decide_*.c) keeper/features/handover/decide_forecast.c \
    keeper/core/region/decide_region.c
$(BUILD)/large/%.o: %.c
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) -DPARTITION_NODES_MAX=32 -DRULE_MEMBERS_MAX=31 -c $< -o $@
$(BUILD)/scale: $(patsubst %.c,$(BUILD)/large/%.o,tests/bench/scale.c $(SCALE)) $(call archives,fencing gauss lib)
	$(LINK)

# What the commands cost with ten times the input: build/growth, a table.
$(BUILD)/growth: $(BUILD)/tests/bench/growth.o $(call archives,$(FOLDERS))
	$(LINK) $(COMMAND_LIBS) -lpq $(DAEMON_LIBS)

# make dashboard-plot: a failover in the lab, as the dashboard for Grafana shows it.
dashboard-plot: deps-lab
	$(Q)$(MAKE) --no-print-directory -j2 lab
	$(Q)tests/bench/sample_failover >$(BUILD)/failover.tsv
	$(Q)tests/bench/plot_dashboard doc/monitoring/dashboard.json <$(BUILD)/failover.tsv >doc/monitoring/dashboard.svg

# Five keepers that change of whom a majority is counted.
ELECTORSIM := $(wildcard tests/simulators/electorsim/*.c) cpg/partition.c keeper/core/record/decide_view.c \
    keeper/core/record/electors.c keeper/core/record/record.c keeper/core/record/rule.c \
    keeper/core/record/view.c lib/translate.c lib/why.c
$(BUILD)/electors/%.o: %.c tests/simulators/electorsim/bounds.flags
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) -fno-lto @tests/simulators/electorsim/bounds.flags -c $< -o $@
$(BUILD)/electorsim: $(ELECTORSIM:%.c=$(BUILD)/electors/%.o) tests/simulators/electorsim/seams.flags
	$(LINK) -fno-lto @tests/simulators/electorsim/seams.flags

# Two regions, their link, and people who type commands in both.
REGIONSIM := $(patsubst %.c,$(BUILD)/%.o,$(wildcard tests/simulators/regionsim/*.c))
$(BUILD)/regionsim: $(REGIONSIM) $(SHARED)
	$(LINK)

# Leases, watchdogs and votes in virtual time.
LEASESIM := $(patsubst %.c,$(BUILD)/%.o,$(wildcard tests/simulators/leasesim/*.c))
$(BUILD)/leasesim: $(LEASESIM) $(SHARED)
	$(LINK) -lcrypto

# Whole keepers in virtual time.
$(BUILD)/keepersim: $(call objects,$(wildcard tests/simulators/keepersim/*.c)) $(call archives,cli backup agents/opengauss) $(SHARED)
	$(LINK) $(patsubst %,@tests/simulators/keepersim/%.flags,system seams shortcuts) $(COMMAND_LIBS) -ldl $(DAEMON_LIBS)

# The same for the quorum device's votes.
VOTESIM := $(wildcard tests/simulators/votesim/*.c) $(wildcard quorumd/decide_*.c) cpg/decide_device_votes.c lib/moment.c \
    $(addprefix keeper/core/record/,decide_entitled.c decide_view.c record.c rule.c)
$(BUILD)/votes/%.o: %.c tests/simulators/votesim/bounds.flags
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) -fno-lto @tests/simulators/votesim/bounds.flags -c $< -o $@
$(BUILD)/votesim: $(VOTESIM:%.c=$(BUILD)/votes/%.o) tests/simulators/votesim/seams.flags
	$(LINK) -fno-lto @tests/simulators/votesim/seams.flags

# build/old-kernel PROGRAM...: as on a kernel of before 5.1, such as RHEL 8's.
$(BUILD)/old-kernel: tests/old_kernel.c tests/old_kernel.h
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) $(ALL_LDFLAGS) $< -o $@

# doc/developers/protocol.md, from the tables of protocol/.
$(BUILD)/protocol_page: $(BUILD)/tests/host/lint/protocol_page.o $(SHARED)
	$(LINK) -ldl -lqb
protocol-page: $(BUILD)/protocol_page
	$(Q)$< >$(BUILD)/protocol.md && cp $(BUILD)/protocol.md doc/developers/protocol.md

# Stands in for the keeper where an agent is tried without corosync.
$(BUILD)/keeper_double: $(BUILD)/tests/host/agent/keeper_double.o $(SHARED)
	$(LINK) -ldl -lqb

# The database of the tests, an openGauss face over PostgreSQL.
$(BUILD)/double/installed: $(shell find tests/lab/double -type f ! -name '*.md' ! -path '*/captures/*' ! -name 'test_*' 2>/dev/null)
	$(Q)tests/lab/double/install $(BUILD)/double
	$(Q)touch $@
double: $(BUILD)/double/installed

# The lab's nodes have what the Debian package has: what it lacks is missed
# there.  It is made of the programs in $(BUILD), so that they are compiled once.
$(BUILD)/root/installed: all
	$(Q)packaging/make-deb prebuilt $(BUILD)
	$(Q)tests/lab/unpack $(BUILD)
lab: deps-lab $(BUILD)/root/installed $(BUILD)/double/installed $(BUILD)/writer $(BUILD)/chaos-client
	$(Q)tests/lab/build

# The packages of earlier releases, for clusters that are of two.
released: last-release
	$(Q)tests/unit/compat/build
last-release:
	$(Q)tests/unit/compat/build last

## For the virtual machines.

$(BUILD)/vm/starve: $(BUILD)/tests/cluster/vm/starve.o $(SHARED)
	@mkdir -p $(@D)
	$(LINK) -lqb
$(BUILD)/vm/slow_clock.so: tests/cluster/vm/slow_clock.c
	@mkdir -p $(@D)
	$(Q)$(CC) -D_GNU_SOURCE $(WARNINGS) -O2 -shared -fPIC $< -o $@ -ldl

## Fuzzers.

FUZZ := $(patsubst tests/unit/fuzz/%.c,build-fuzz/%,$(wildcard tests/unit/fuzz/fuzz_*.c))
FUZZ_FLAGS := -g -O1 -std=gnu11 $(DEFINES) -I. -MMD -MP -Werror=int-conversion -Werror=incompatible-pointer-types \
              -fsanitize=fuzzer-no-link,address,undefined
# Both resource agents define action_start() and the like, and the linker takes the first.
FUZZED := $(patsubst %.c,build-fuzz/%.o,$(call sources,$(filter-out agents/opengauss,$(FOLDERS))) \
    $(call sources,agents/opengauss))
build-fuzz/%.o: %.c
	@mkdir -p $(@D)
	$(Q)clang $(FUZZ_FLAGS) $(LIBRARIES) -c $< -o $@
build-fuzz/all.a: $(FUZZED) $(GENERATED:%=build-fuzz/%)
	$(Q)rm -f $@ && ar rcs $@ $^
build-fuzz/fuzz_%: tests/unit/fuzz/fuzz_%.c build-fuzz/all.a
	$(Q)clang $(FUZZ_FLAGS) -fsanitize=fuzzer $(LIBRARIES) $< build-fuzz/all.a -o $@ \
	    $(COMMAND_LIBS) $(DAEMON_LIBS)
fuzzers: $(FUZZ)

## Everything that make check runs.

# These have checks that cannot run with the address sanitizer.
UNIT_UNSANITIZED = $(patsubst %,$(BUILD)/%cases,$(dir $(shell grep -l __SANITIZE_ADDRESS__ $(UNIT_SOURCES))))

# The last release comes first, because its packaging uses only one core.
check-programs:
	$(Q)$(MAKE) $(IN_PARALLEL) WERROR=1 last-release all lab sanitized-programs \
	    $(addprefix $(BUILD)/,sim votesim electorsim regionsim leasesim keepersim keeper_double old-kernel protocol_page later/gausshad) \
	    $(UNIT_UNSANITIZED)
sanitized-programs:
	$(Q)$(MAKE) $(IN_PARALLEL) SAN=1 unit build-san/vip

.PHONY: double lab released unit test dashboard-plot protocol-page fuzzers \
        last-release check-programs sanitized-programs
