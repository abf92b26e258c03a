# SPDX-License-Identifier: GPL-2.0-or-later
# Read top to bottom: settings, archives, programs, install.  tests/tests.mk
# builds the programs of the tests, and tests/tiers.mk runs them.

# Searching the built-in rules takes most of the time of a make that has little to do.
MAKEFLAGS += --no-builtin-rules

# What a packager sets.
CC         ?= cc
# The packages set gnu11, because each system builds them with its own GCC, from RHEL 8's on.
STANDARD   ?= gnu23
CFLAGS     ?= $(if $(SAN),-Og -g1,-O2 -g)
PREFIX     ?= /usr
BINDIR     ?= $(PREFIX)/bin
SBINDIR    ?= $(PREFIX)/sbin
LIBEXECDIR ?= $(PREFIX)/libexec
LOCALEDIR  ?= $(PREFIX)/share/locale
MANDIR     ?= $(PREFIX)/share/man
DOCDIR     ?= $(PREFIX)/share/doc/gaussha
ROLEDIR    ?= $(PREFIX)/share/ansible/roles/gaussha
COMPDIR    ?= $(PREFIX)/share/bash-completion/completions
OCFDIR     ?= $(PREFIX)/lib/ocf/resource.d
UNITDIR    ?= $(PREFIX)/lib/systemd/system
PRESETDIR  ?= $(PREFIX)/lib/systemd/system-preset
TMPFILESD  ?= $(PREFIX)/lib/tmpfiles.d
SYSUSERSD  ?= $(PREFIX)/lib/sysusers.d
STATEDIR   ?= /var/lib/gaussha
DESTDIR    ?=

# make V=1 shows commands; WERROR=1 (CI) refuses warnings; SAN=1 builds with
# the address and undefined-behaviour sanitizers, into a tree of its own.
BUILD    := build$(if $(SAN),-san)
Q        := $(if $(V),,@)
comma    := ,
VERSION  := $(shell cat VERSION)
WARNINGS := -Wall -Wextra -Wshadow -Wstrict-prototypes -Wmissing-prototypes \
            -Wconversion -Wswitch-enum -Wformat=2 -Wvla $(if $(WERROR),-Werror)
# A packager's level of _FORTIFY_SOURCE is left as it is.
HARDEN   := -fstack-protector-strong -fPIE \
            $(if $(findstring FORTIFY,$(CPPFLAGS) $(CFLAGS)),,-D_FORTIFY_SOURCE=2)
SANITIZE := $(if $(SAN),-fsanitize=address$(comma)undefined -fno-sanitize-recover,$(HARDEN))
# Evaluated once, when the first source is compiled: `make deps` may have to
# install pkg-config first.
LIBRARIES = $(eval LIBRARIES := $(shell pkg-config --cflags libqb libpq libxml-2.0 json-c yaml-0.1) \
    $(patsubst -I%,-isystem %,$(shell pkg-config --cflags gio-2.0)))$(LIBRARIES)
DEFINES  := -D_GNU_SOURCE -DGLIB_VERSION_MIN_REQUIRED=GLIB_VERSION_2_56 \
            -DGLIB_VERSION_MAX_ALLOWED=GLIB_VERSION_2_56 -DGAUSSHA_VERSION='"$(VERSION)"' \
            -DDB_WORKER_PROGRAM='"$(LIBEXECDIR)/gaussha/gausshad-sql"' \
            -DEXPORT_PROGRAM='"$(LIBEXECDIR)/gaussha/gausshad-export"' \
            -DLOCALE_DIRECTORY='"$(LOCALEDIR)"' \
            -DVIP_PROGRAM='"$(OCFDIR)/gaussha/vip"'
# With a section for each function, a program contains only what it calls.
ALL_CFLAGS = -std=$(STANDARD) -pthread -ffunction-sections -fdata-sections $(DEFINES) -I. \
             -MMD -MP $(WARNINGS) $(CPPFLAGS) $(CFLAGS) $(SANITIZE)
ALL_LDFLAGS = -pthread $(LDFLAGS) $(if $(SAN),$(SANITIZE),-pie -Wl$(comma)-z$(comma)relro$(comma)-z$(comma)now) -Wl,--as-needed,--gc-sections

# What is installed.  A new program is one word here, one line of each kind in
# tests/host/packaging/files.txt, and what its kind asks for:
#   an agent     main.c below agents/; its manual page is generated
#   a daemon     in SBINDIR; packaging/systemd/NAME.service, doc/man/NAME.8; a
#                word in the spec's list of daemons
#   a helper     in LIBEXECDIR, for a daemon to start
#   a fence agent  in SBINDIR; doc/man/NAME.8
#   a command    in BINDIR; doc/man/NAME.1, packaging/completion/NAME
AGENTS   := opengauss vip
DAEMONS  := gausshad gaussha-quorumd
HELPERS  := gausshad-sql gausshad-export
FENCES   := fence_gaussha
COMMANDS := gaussha
# Scripts for other programs to run, in LIBEXECDIR.
SCRIPTS  := packaging/alerts/gaussha-alert packaging/archive/gaussha-archive
# By a timer: a NAME.service and a NAME.timer, without a page of their own.
TIMERS   := gaussha-metrics gaussha-backup
# Once, at boot: a NAME.service.
BOOTED   := gaussha-access
# By a socket: a NAME.socket, a NAME.service, and a NAME@.service for one
# connection.
SOCKETS  := gaussha-health
# Each page of doc/zh/ is installed beside the English one.
DOCS     := CHANGELOG.md README.md README.zh.md $(sort $(wildcard doc/*.md doc/zh/*.md doc/*.svg))
MONITOR  := $(addprefix doc/monitoring/,dashboard.json dashboard.svg gaussha.rules.yml gaussha.rules.test.yml) \
            $(sort $(wildcard doc/monitoring/*.md doc/zh/monitoring/*.md))

all: $(addprefix $(BUILD)/,$(AGENTS) $(DAEMONS) $(HELPERS) $(FENCES) $(COMMANDS)) \
     $(AGENTS:%=$(BUILD)/man/ocf_gaussha_%.7)

## Archives.

# All sources in and below one of these folders, except main.c, are one archive.
# A folder uses only those after it: doc/developers/architecture.md.
BASE    := quorumd keeper protocol links cpg fencing gauss ocf lib
FOLDERS := cli backup $(addprefix agents/,$(AGENTS) $(FENCES)) $(BASE)
archives = $(foreach folder,$(1),$(BUILD)/$(subst /,-,$(folder)).a)
sources  = $(sort $(filter-out %/main.c,$(wildcard $(1:=/*.c) $(1:=/*/*.c) $(1:=/*/*/*.c))))
objects  = $(patsubst %.c,$(BUILD)/%.o,$(1))
# An archive depends on its folders, so that a deleted source leaves it.
define archive
$(call archives,$(1)): $(call objects,$(call sources,$(1))) $(sort $(dir $(call sources,$(1))))
	$(Q)rm -f $$@ && ar rcs $$@ $$(filter %.o,$$^)
endef
$(foreach folder,$(FOLDERS),$(eval $(call archive,$(folder))))
SHARED := $(call archives,$(BASE))

$(BUILD)/%.o: %.c VERSION
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) $(LIBRARIES) -c $< -o $@

## Programs.

LINK = $(Q)$(CC) $(ALL_LDFLAGS) $(filter %.o,$^) -Wl,--start-group $(filter %.a,$^) -Wl,--end-group -o $@

# An agent's meta-data and manual page are made from its own table when it is
# built: a monitor does not pay for libxml2.
define agent
$(BUILD)/generate-$(1): $(BUILD)/generate-$(1).o $(call archives,agents/$(1)) $(SHARED)
	$$(LINK) -lxml2 -ldl -lqb -lcrypto
$(BUILD)/generate-$(1).o: packaging/generate.c
	@mkdir -p $$(@D)
	$(Q)$(CC) $(ALL_CFLAGS) $$(LIBRARIES) -DAGENT=$(1)_agent -c $$< -o $$@
$(BUILD)/$(1)_metadata.c: $(BUILD)/generate-$(1)
	$(Q)$$< metadata-c >$$@.new && mv $$@.new $$@
$(BUILD)/$(1)_metadata.o: $(BUILD)/$(1)_metadata.c
	$(Q)$(CC) $(ALL_CFLAGS) -c $$< -o $$@
$(BUILD)/man/ocf_gaussha_$(1).7: $(BUILD)/generate-$(1)
	@mkdir -p $$(@D)
	$(Q)$$< man >$$@.new && mv $$@.new $$@
$(BUILD)/$(1): $(BUILD)/agents/$(1)/main.o $(BUILD)/$(1)_metadata.o $(call archives,agents/$(1)) $(SHARED)
	$$(LINK) -ldl -lqb -lcrypto
endef
$(foreach a,$(AGENTS),$(eval $(call agent,$(a))))

# What a daemon links.
DAEMON_LIBS := -ldl -lqb -lcpg -lquorum -lvotequorum -lcmap -lcfg -lcorosync_common -lcrypto
$(BUILD)/gausshad: $(BUILD)/keeper/dispatch/main.o $(SHARED)
	$(LINK) $(DAEMON_LIBS)
$(BUILD)/gaussha-quorumd: $(BUILD)/quorumd/main.o $(SHARED)
	$(LINK) $(DAEMON_LIBS)

# The keeper leaves SQL to these two, so that libpq stays out of it.  They load
# libpq at its first call; naming it here makes the packages depend on it.
HELPER_LIBS := -ldl -Wl,--no-as-needed -lpq -lqb
$(BUILD)/gausshad-sql: $(BUILD)/keeper/services/sql/main.o $(SHARED)
	$(LINK) $(HELPER_LIBS)
$(BUILD)/gausshad-export: $(BUILD)/keeper/features/history/main.o $(SHARED)
	$(LINK) $(HELPER_LIBS)

$(BUILD)/fence_gaussha: $(BUILD)/agents/fence_gaussha/main.o $(call archives,agents/fence_gaussha) $(SHARED)
	$(LINK) -ldl -lqb

$(BUILD)/finding_rows.c: packaging/finding_rows doc/findings.md doc/zh/findings.zh.md
	@mkdir -p $(@D)
	$(Q)$< $(DOCDIR) >$@.new && mv $@.new $@
$(BUILD)/json_tables.c: packaging/json_tables cli/cluster/keeper_status.h cli/remote/remote_commands.h \
                        cli/settings/settings_reply.h cli/tls/tls_files.h backup/backup_commands.h
	@mkdir -p $(@D)
	$(Q)awk -f $^ >$@.new && mv $@.new $@
GENERATED := $(BUILD)/finding_rows.o $(BUILD)/json_tables.o
$(GENERATED): %.o: %.c
	$(Q)$(CC) $(ALL_CFLAGS) -c $< -o $@
$(call archives,cli): $(GENERATED)

# What the command links.  The daemons and the agents stay without GLib, which aborts
# when memory runs out and starts threads.
# libxml2 is loaded at need (ocf/xpath.h); this makes the packages depend on it.
COMMAND_LIBS := -Wl,--push-state,--no-as-needed -lxml2 -Wl,--pop-state -ljson-c -lyaml -lgio-2.0 -lgobject-2.0 -lglib-2.0
CATALOG := $(BUILD)/catalogs/zh_CN/LC_MESSAGES/gaussha.mo
$(BUILD)/gaussha: $(BUILD)/cli/main.o $(call archives,cli backup) $(SHARED) | $(CATALOG)
	$(LINK) $(COMMAND_LIBS) -ldl -lqb -lcpg -lcorosync_common -lcrypto

## Translations: po/README.md.

$(CATALOG): po/zh_CN.po
	@mkdir -p $(@D)
	$(Q)msgfmt --check -o $@ $<
update-po:
	@mkdir -p $(BUILD)
	$(Q)po/update >$(BUILD)/zh_CN.po
	$(Q)mv $(BUILD)/zh_CN.po po/zh_CN.po

include tests/tests.mk
include tests/tiers.mk

# make deps: what building this host's package needs.  make deps-SET: a set of
# packaging/deps.
deps:
	$(Q)packaging/deps
deps-%: FORCE
	$(Q)packaging/deps $*

## Install, and packages: build/rpm, build/deb.

# $(call put,mode,files,directory); nothing of an empty list.
put = $(if $(strip $(2)),$(Q)install -d $(DESTDIR)$(3) && \
      install -p -m $(1) $(2) $(DESTDIR)$(3))
page = $(foreach name,$(2),doc/man/$(name).$(1))
install: all
	$(call put,755,$(AGENTS:%=$(BUILD)/%),$(OCFDIR)/gaussha)
	$(call put,755,$(addprefix $(BUILD)/,$(DAEMONS) $(FENCES)),$(SBINDIR))
	$(call put,755,$(HELPERS:%=$(BUILD)/%) $(SCRIPTS),$(LIBEXECDIR)/gaussha)
	$(call put,755,$(COMMANDS:%=$(BUILD)/%),$(BINDIR))
	$(call put,644,$(CATALOG),$(LOCALEDIR)/zh_CN/LC_MESSAGES)
	$(call put,644,$(COMMANDS:%=packaging/completion/%),$(COMPDIR))
	$(call put,644,$(call page,1,$(COMMANDS)),$(MANDIR)/man1)
	$(call put,644,$(AGENTS:%=$(BUILD)/man/ocf_gaussha_%.7) $(call page,7,gaussha),$(MANDIR)/man7)
	$(call put,644,$(call page,8,$(DAEMONS) $(FENCES)),$(MANDIR)/man8)
	$(call put,644,$(patsubst %,packaging/systemd/%.service,$(DAEMONS) $(BOOTED)),$(UNITDIR))
	$(call put,644,$(TIMERS:%=packaging/systemd/%.service) $(TIMERS:%=packaging/systemd/%.timer),$(UNITDIR))
	$(call put,644,$(foreach name,$(SOCKETS),$(addprefix packaging/systemd/$(name),.socket .service @.service)),$(UNITDIR))
	$(Q)install -d $(DESTDIR)$(UNITDIR)/multi-user.target.wants
	$(Q)ln -sf $(BOOTED:%=../%.service) $(DESTDIR)$(UNITDIR)/multi-user.target.wants
	$(Q)sed -i 's|@SBINDIR@|$(SBINDIR)|;s|@BINDIR@|$(BINDIR)|' $(patsubst %,$(DESTDIR)$(UNITDIR)/%.service,$(DAEMONS) $(BOOTED) $(TIMERS) $(SOCKETS) $(SOCKETS:%=%@))
	$(call put,644,packaging/systemd/corosync.service.d/gaussha.conf,$(UNITDIR)/corosync.service.d)
	$(call put,644,packaging/systemd/pacemaker.service.d/gaussha.conf,$(UNITDIR)/pacemaker.service.d)
	$(call put,644,packaging/systemd/nftables.service.d/gaussha.conf,$(UNITDIR)/nftables.service.d)
	$(Q)sed -i 's|@SBINDIR@|$(SBINDIR)|' $(DESTDIR)$(UNITDIR)/nftables.service.d/gaussha.conf
	$(call put,644,packaging/systemd/90-gaussha.preset,$(PRESETDIR))
	$(call put,644,packaging/systemd/gaussha.conf,$(TMPFILESD))
	$(call put,644,packaging/sysusers.d/gaussha.conf,$(SYSUSERSD))
	$(call put,644,packaging/ansible/defaults/main.yml,$(ROLEDIR)/defaults)
	$(call put,644,packaging/ansible/tasks/main.yml,$(ROLEDIR)/tasks)
	$(call put,644,$(DOCS),$(DOCDIR))
	$(call put,644,$(MONITOR),$(DOCDIR)/monitoring)
	$(Q)sed -i -E -f packaging/links.sed $(addprefix $(DESTDIR)$(DOCDIR)/,*.md */*.md)
	$(Q)install -d -m 700 $(DESTDIR)$(STATEDIR)

# Each installs what it needs, and ends with the path of the package.
rpm:
	$(Q)packaging/make-rpm
deb:
	$(Q)packaging/make-deb

clean:
	rm -rf build build-san build-fuzz

.PHONY: all deps update-po install rpm deb clean FORCE
.SECONDARY:
-include $(shell find $(sort $(BUILD) build build-san build-fuzz) -regex '.*/\(root\|deb\|rpm\|systems\|vm\|released\)' -prune -o -name '*.d' -type f -print 2>/dev/null)
