# SPDX-License-Identifier: GPL-2.0-or-later
#
# For RHEL 8.5 to 10 and derived systems, Fedora and openEuler, with their own
# macros.  "make rpm" also builds it on Debian, with --nodeps, because rpm does
# not know the packages that apt has installed.

# DAEMONS in the Makefile.
%global daemons gausshad.service gaussha-quorumd.service
# TIMERS and SOCKETS in the Makefile, which an upgrade does not restart.
%global timers gaussha-metrics.timer gaussha-backup.timer gaussha-health.socket
# The services that these sockets start.
%global served gaussha-health.service
# BOOTED in the Makefile: always enabled.
%global booted gaussha-access.service

# Optimizing at link time would compile most of the product again for each of
# several hundred unit tests.
%global _lto_cflags %{nil}

# Macros that are missing in Debian's rpm or in older versions.
%{!?_unitdir: %global _unitdir %{_prefix}/lib/systemd/system}
%{!?_presetdir: %global _presetdir %{_prefix}/lib/systemd/system-preset}
%{!?_tmpfilesdir: %global _tmpfilesdir %{_prefix}/lib/tmpfiles.d}
%{!?_sysusersdir: %global _sysusersdir %{_prefix}/lib/sysusers.d}
%if 0%{!?_docdir:1}
%global _docdir %{_datadir}/doc
%endif
%if 0%{!?systemd_post:1}
%define systemd_post() \
if [ $1 -eq 1 ] && [ -x /usr/bin/systemctl ]; then \
    /usr/bin/systemctl --no-reload preset %{*} || : \
fi \
%{nil}
%define systemd_preun() \
if [ $1 -eq 0 ] && [ -x /usr/bin/systemctl ]; then \
    /usr/bin/systemctl --no-reload disable --now %{*} || : \
fi \
%{nil}
%define systemd_postun_with_restart() \
if [ $1 -ge 1 ] && [ -x /usr/bin/systemctl ]; then \
    /usr/bin/systemctl daemon-reload || : \
    /usr/bin/systemctl try-restart %{*} || : \
fi \
%{nil}
%endif
%if 0%{!?tmpfiles_create:1}
%define tmpfiles_create() \
[ ! -x /usr/bin/systemd-tmpfiles ] || /usr/bin/systemd-tmpfiles --create %{*} || : \
%{nil}
%endif

Name:           gaussha
Version:        0.9.0
Release:        1%{?dist}
Summary:        High availability for openGauss on Pacemaker and Corosync
License:        GPL-2.0-or-later
Source0:        %{name}-%{version}.tar.gz

# packaging/deps installs these.  The unit tests need nothing else.
BuildRequires:  gcc
BuildRequires:  make
BuildRequires:  gettext
# On RHEL: libqb-devel, libpq-devel, libxml2-devel, json-c-devel, glib2-devel, openssl-devel,
# libyaml-devel and corosynclib-devel (in the HighAvailability or CodeReady Builder repository).
# The packages' names differ between systems, but not what they provide.
BuildRequires:  pkgconfig(libqb)
BuildRequires:  pkgconfig(libpq)
BuildRequires:  pkgconfig(libxml-2.0)
BuildRequires:  pkgconfig(json-c)
BuildRequires:  pkgconfig(yaml-0.1)
BuildRequires:  pkgconfig(gio-2.0) >= 2.56
BuildRequires:  pkgconfig(libcrypto)
BuildRequires:  pkgconfig(libcpg)
BuildRequires:  pkgconfig(libquorum) >= 3.1
BuildRequires:  pkgconfig(libvotequorum)
BuildRequires:  pkgconfig(libcmap)
BuildRequires:  pkgconfig(libcfg)
# In the package systemd-rpm-macros or, where that does not exist, in systemd.
BuildRequires:  /usr/lib/rpm/macros.d/macros.systemd

# Corosync 3.1 has the required version of libquorum.  Pacemaker 2.1 and pcs
# 0.10.10 have the role Promoted.
Requires:       corosync >= 3.1
Requires:       pacemaker >= 2.1
# Owns the directory of resource agents.
Requires:       resource-agents
Recommends:     pcs >= 0.10.10
Conflicts:      pcs < 0.10.10
# Sets the rules of local_access, and excludes a node with a broken link.
Requires:       nftables
%{?systemd_requires}
# "gaussha create" asks pcsd for the other nodes' data with it.
Recommends:     curl
# "gaussha prepare --archive" unpacks openGauss with these.
Recommends:     tar
Recommends:     gzip
Recommends:     bzip2
# iconv needs it for terminals and server logs in GBK.
Recommends:     glibc-gconv-extra
# openGauss's archives need these libraries and do not contain them.  dnf skips
# the names that a system does not have.
Recommends:     libaio
Recommends:     libnsl
Recommends:     libxcrypt-compat
Recommends:     ncurses-libs
Recommends:     numactl-libs
Recommends:     readline

%description
Resource agents for an openGauss primary/standby database and the address its
clients connect to, and the keeper that watches the database on each node.
Corosync is the membership, Pacemaker decides where things run, pcs drives it
and crm_mon shows it; there is no configuration file of its own.

A standby is promoted only if it holds every commit that was acknowledged.

# Other systems' macros add the debug packages by themselves.
%if 0%{!?_enable_debug_packages:1}
%debug_package
%endif

%prep
%setup -q

%build
%{?set_build_flags}
%{?!set_build_flags:export CFLAGS="%{optflags}"}
%make_build all STANDARD=gnu11 LIBEXECDIR=%{_libexecdir}

%install
%make_install STANDARD=gnu11 PREFIX=%{_prefix} BINDIR=%{_bindir} SBINDIR=%{_sbindir} LIBEXECDIR=%{_libexecdir} \
    MANDIR=%{_mandir} DOCDIR=%{_docdir}/%{name} UNITDIR=%{_unitdir} \
    PRESETDIR=%{_presetdir} TMPFILESD=%{_tmpfilesdir} SYSUSERSD=%{_sysusersdir}
# The package has exactly the files that the Makefile installs.
# tests/host/packaging/files.txt lists the expected ones.  Manual pages are
# compressed after this step.
find %{buildroot} ! -type d -printf '/%%P\n' | sed -e 's|^%{_mandir}/.*|&*|' \
    -e 's|^%{_datadir}/locale/zh_CN/|%%lang(zh_CN) &|' >installed
echo '%dir %{_prefix}/lib/ocf/resource.d/gaussha' >>installed
echo '%dir %{_libexecdir}/gaussha' >>installed
find %{buildroot}%{_datadir}/ansible -type d | sed 's|^%{buildroot}|%%dir |' >>installed
echo '%dir %{_docdir}/%{name}' >>installed
echo '%dir %{_unitdir}/corosync.service.d' >>installed
echo '%dir %{_unitdir}/nftables.service.d' >>installed
echo '%dir %{_unitdir}/pacemaker.service.d' >>installed
echo '%dir %{_docdir}/%{name}/monitoring' >>installed

%check
%{?set_build_flags}
%{?!set_build_flags:export CFLAGS="%{optflags}"}
# The product's objects exist already.  Only the tests' own code is compiled now,
# which is faster without optimization and symbols.
%make_build test STANDARD=gnu11 UNITS=--unprivileged LIBEXECDIR=%{_libexecdir} \
    CFLAGS="$CFLAGS -O0 -g0" LDFLAGS="$LDFLAGS -s"

%pre -f packaging/debian/gaussha.preinst

%post
# Creates the users and groups, which rpm does by itself only since 4.19.  No
# file belongs to them.
[ ! -x /usr/bin/systemd-sysusers ] || /usr/bin/systemd-sysusers %{_sysusersdir}/gaussha.conf || :
%systemd_post %{daemons} %{timers}
%tmpfiles_create %{_tmpfilesdir}/gaussha.conf

%preun
%systemd_preun %{daemons} %{timers}

# An upgrade restarts the daemons, so that the new programs run, but no
# database.
%postun
%systemd_postun_with_restart %{daemons} %{served}
# After a downgrade to a release without this service, the old program would
# continue to run.
if [ $1 -ge 1 ] && [ ! -e %{_unitdir}/gaussha-health.service ] && [ -x /usr/bin/systemctl ]; then
    /usr/bin/systemctl daemon-reload || :
    /usr/bin/systemctl stop %{served} >/dev/null 2>&1 || :
fi
if [ $1 -eq 0 ]; then
    rm -rf /run/gaussha
    # The packet filter rules of the parameter local_access.
    [ ! -x /usr/sbin/nft ] || /usr/sbin/nft delete table inet gaussha_access 2>/dev/null || :
    # The placeholder for pcs, if it is the one that gaussha.conf creates.
    ! grep -qs '^# Made by gaussha$' %{_unitdir}/corosync-qdevice.service ||
        rm -f %{_unitdir}/corosync-qdevice.service
fi

%files -f installed
%license COPYING
# The keepers' records and the history of promotions remain when the package is
# removed.
%dir %attr(0700,root,root) %{_localstatedir}/lib/gaussha
%ghost %dir %attr(0755,root,root) /run/gaussha

%changelog
* Sun Jan 10 2027 GaussHA maintainers <maintainers@gaussha.example> - 0.9.0-1
- Runs beside nodes of 0.8.0. CHANGELOG.md has the steps of the upgrade.

* Mon Jan 04 2027 GaussHA maintainers <maintainers@gaussha.example> - 0.8.0-1
- Backups include tablespaces outside the data directory. Those of 0.7.0 lack
  them, and are marked. gaussha restore brings them back on all nodes.
- Each scheduled full backup is proven by restoring it, and older ones are
  deleted only then. A restore or an upgrade shortens no span.
- Backups are compressed and use several threads; --full-every makes
  increments. A killed backup no longer blocks later ones or a start.
- Only a cluster's present primary can write into its WAL archive. Each commit
  is archived within five minutes; gaussha check names the command that sets
  this for an older setup.
- backup list shows the times that restore --to accepts. A restore no longer
  hangs at its stop, and reads zones by name.
- A restore shows each node's part and the clients' waits before it asks. The
  answer, and --yes, also deletes the former data of nodes without room. It
  handles mount points, and can be finished from any node.
- A promotion could lose acknowledged commits in two rare histories: after a
  crash of a primary before its first checkpoint, and after a failed promotion
  beside a running primary. Both are repaired.
- gaussha check names the timeout that a gate of an older setup lacks.
- A running primary is stopped only for a successor that has shown that it
  lacks the same trouble. Otherwise it stays, or is restarted once.
- status, switchover and Pacemaker's scores name the same successor, which
  alone has the highest score. history says why another node was promoted.
- A standby's data is given up only if the source is readable and without known
  damage, and the copy fits. Unreadable and lost files are faults.
- A region without data no longer blocks the other one after a boot.
- status, check and history show an interrupted command on every node.
- New commands: gaussha stop, start, copy delete and help ID. Every command
  that changes something accepts --apply, --yes and --dry-run.
- On a Chinese terminal, errors, progress and results are Chinese too.
- A node of another cluster with the same key stops no primary, and --pooler no
  longer runs libpq as root.
- The keeper's helpers are installed as gausshad-sql and gausshad-export. The
  former names remain for upgrades.
- The package builds with json-c 0.18.
- Runs beside nodes of 0.7.0.

* Tue Dec 29 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.7.0-1
- An open kept copy and a restore listen on no TCP port. Close and reopen a
  copy that is open during this upgrade.
- A server does not start while the packet filter that its parameters require
  is missing.
- gaussha report masks the configuration's secrets in all its files.
- A restart by hand after gaussha upgrade keeps the new formats, also in
  clusters that 0.6.0 has upgraded.
- gaussha set refuses harmful settings, and gaussha check reports them. A
  server that does not start with a change starts with the former values.
- An invalid parameter leaves the last valid value in force.
- switchover, restart and upgrade name the unlogged tables that they empty,
  and pause PgBouncer with --pooler.
- The new holder of a virtual IP resets the connections to the former one.
- gaussha backup sets up, lists and watches backups. gaussha restore --to takes
  the database back to a time, and --trial proves a backup.
- status, check, the metrics and the alerts show one list of findings with ids.
  A missing result, such as a late archive, is a fault whatever its cause.
  gaussha accept silences a warning.
- Only one command at a time changes the cluster.
- gaussha restart restarts only the nodes that need it; --all restarts all.
- gaussha set shows a setting and restores its default, and gaussha hba lists
  the rules.
- Questions and findings are in Chinese on a terminal with such a locale. The
  help is in English in a pipe.

* Sun Dec 27 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.6.0-1
- gaussha import reads node.conf as editors save it, as 0.4.8 did.
- One command builds the package, also with RHEL 8's compiler.
- The keeper chooses a watchdog that resets in time: softdog instead of
  iTCO_wdt in a virtual machine. IPMI is accepted.
- gaussha prepare tries openGauss's programs and the watchdog, and asks for
  the password twice. Run it once on existing nodes, so that firewalld admits
  only the nodes to pcsd.
- gaussha check covers all nodes, so a fault on any of them makes it exit
  with 1. --local checks one node, and --strict also counts warnings.
- After gaussha prepare, omm may run gaussha status, history and metrics.
- gaussha check finds an untrusted watchdog, and a node that would not start
  the cluster at boot.
- The packet filter covers every node and the other region, also while the
  database is stopped. gaussha adopt and import have --local-access.
- Notices between regions are signed with a key of both clusters.
- A new node gets a pg_hba.conf of up to 1 MB.
- A rebuild overwrites data only with a proof that no commit is lost, and
  otherwise keeps a copy, which gaussha copy opens.
- Interrupted commands finish when they are typed again. gaussha restore asks
  when the recovery's result is known.
- Each node checks all the time whether it could serve: its settings,
  tablespaces, certificate and quorum device. A server is not started while a
  tablespace is missing.
- A primary hands over when its standbys cannot stream from it, and a node
  whose long packets are lost is excluded.
- A failover ends the sessions on a standby that hold it up.

* Tue Dec 22 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.5.0-1
- A paused replay, a full /var, removed socket files or a directory service that
  does not answer no longer prevent or delay a failover.
- No text that a client writes into the server's log moves the primary.
- A standby whose data directory was deleted is built anew.
- In Pacemaker's maintenance mode the database runs on while the cluster is
  stopped.
- Corosync and Pacemaker are started again however they ended.
- Idle connections no longer keep a load balancer from its answers.
- local_access keeps other local users of the nodes from the database's owner.
- replication_access and gaussha prepare admit only the nodes to replication.
- The WAL archive has no gap after a failover: a new primary archives what the
  former one had not.
- Packets from the network are no longer read by a process of root's.
- Requests that another local user sends on the connection of a client are dropped.
- Other local users can no longer pass for a stopped Corosync.
- gaussha adopt takes a database of another user than omm only if its directory is named.
- wal_limit bounds the WAL that is kept for an absent standby or unused slot.
- gaussha restore takes all nodes back to a point in time.
- gaussha region and the parameter regions keep a second cluster in another
  region, switch to it, and let it take over.
- After pcs cluster stop on the primary's node the address waits for no lease.
- New clusters get transition-delay=50ms, which spares Pacemaker a second's
  sleep after the loss of a node. gaussha check suggests it for others.
- A database that is stopped or released while its keeper is down no longer
  stays registered there.
- Just after a keeper has joined or left, gaussha status shows the primary
  and gaussha switchover is not refused.
- A change of the synchronous standbys no longer crashes the keeper of a
  primary that is being stopped.
- After gs_ctl switchover the chosen standby stays the primary.
- A standby that does not connect to a new primary is restarted once.
- A restarted primary no longer keeps Pacemaker from starting its standby.
- A failed start is repeated after 4 s while clients wait for that node.
- Position attributes no longer restart the address after a parameter change.
- gaussha restart in a pair waits until the standby can take over.
- A node that is added again is rebuilt once the primary admits it.
- gaussha report collects the logs of all nodes.
- gaussha switchover --wait lets running transactions end.
- max_lag_bytes, off by default, allows a failover with a stated loss.
- The manual and gaussha help are also in Chinese.

* Tue Dec 22 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.4.8-1
- On openGauss a switchover takes 1.0 s instead of 1.7 s: an old primary whose standbys have everything is not shut down first.
- gaussha switchover says when an earlier "pcs resource move" forbids it.
- Two looks at a database at the same time do not find its disk hanging.

* Tue Dec 22 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.4.7-1
- Clients are served while a primary writes what it holds before a switchover.
- A switchover from a primary that takes long to stop ends where it was sent.
- A new primary is not moved again because a standby has more log.
- When two standbys do not hear each other, the one whose database works stays.
- gaussha check says that a node was taken out of the cluster.
- On openGauss a failover takes 0.1 s less, after a power cut 0.5 s.
- A reload that openGauss lets pass no longer keeps clients waiting for 2 s.

* Mon Dec 21 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.4.6-1
- On openGauss a failover takes 0.4 s less, a switchover 0.5 s.
- A node on which gaussha survive was typed by mistake loses the others no commit.
- A node that hears of its own fencing no longer stays out of the cluster.
- gaussha adopt names a RemoveIPC that lets systemd crash the database.

* Mon Dec 21 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.4.5-1
- A mistaken gaussha survive no longer harms the nodes that serve.
- A node that served outside of the cluster is rebuilt when it is let in.
- pcs resource move no longer goes elsewhere first.
- A monitor of the database costs half as much.

* Mon Dec 21 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.4.4-1
- Of two nodes and a gateway, the primary goes on when the standby is lost.
- Where a power switch fences, the node that is left goes on seconds sooner.
- Of two nodes, a standby away for seconds no longer ends the primary.
- A node alone serves on while another is added to its cluster.
- A database that was taken over twice can be switched over again.

* Mon Dec 21 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.4.3-1
- Machines that fail one after the other no longer end a healthy primary.
- Clients are not sent to a standby that was cut off before it has caught up.
- gaussha survive serves at once where the primary is left, too.

* Mon Dec 21 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.4.2-1
- A node that boots no longer ends Corosync on others with a quorum device.
- A network that loses a third of its frames costs no service.
- Clients are not sent to a rebuilt standby before it has caught up.
- An address that no node can have no longer moves the primary every minute.

* Sun Dec 20 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.4.1-1
- Failovers and switchovers are quicker on a busy host.
- gaussha switchover no longer reports a failure when it has succeeded.

* Sun Dec 20 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.4.0-1
- Machines may be lost one after the other until two are left.
- A broken link between two nodes no longer stops the others; gaussha survive.

* Sun Dec 20 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.3.0-1
- gaussha restart and rebuild; standbys that are never synchronous or promoted.
- A warning before the disk is full, and read_only_at.

* Sat Dec 19 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.2.0-1
- A node at a time from 0.1.0, and back, under a running database.

* Wed Nov 25 2026 GaussHA maintainers <maintainers@gaussha.example> - 0.1.0-1
- First version: the resource agents opengauss and vip, the keeper gausshad.
