# SPDX-License-Identifier: GPL-2.0-or-later
"""The units ask systemd for nothing that RHEL's SELinux policy denies it.

The lists hold what was found in the sources of selinux-policy, branches c9s and c10s
of October 2024, mainly in policy/modules/system/init.te.  systemd runs as init_t.  If
it is denied a mount, the unit fails with 226/NAMESPACE, even if the path begins with
"-".  An option or a path that is not listed fails the test: look it up, then add it.
"""
import glob
import unittest

import pytest

from tests.host.packaging.packages import CHECKOUT, read

pytestmark = pytest.mark.quick

# init_t may mount on directories and regular files of every type that is not about
# security (the boolean init_create_dirs, on by default), and on those of /proc.  No rule
# lets it mount on a socket.
MOUNTS_ON = ("directory", "file")
PATHS = {
    "/proc/kmsg": "file",
    "/run/dbus": "directory",
    "/run/dbus/system_bus_socket": "socket",
    "/run/gaussha": "directory",
    "/run/systemd/notify": "socket",
    "/run/systemd/private": "socket",
    "/usr/local": "directory",
}
MOUNTING = ("InaccessiblePaths", "ReadOnlyPaths", "ReadWritePaths")

# A program of the type bin_t runs as unconfined_service_t, and a shell as initrc_t.  Both
# are unconfined, but only the first may be entered with NoNewPrivileges=, which a filter
# of system calls implies.
BIN_T = ("@BINDIR@/", "@SBINDIR@/", "/usr/bin/mkdir")
SHELL = "/bin/sh"
COMMANDS = ("ExecStart", "ExecStartPre", "ExecStartPost", "ExecReload", "ExecStop", "ExecStopPost")
NO_NEW_PRIVILEGES = (
    "NoNewPrivileges", "DynamicUser", "LockPersonality", "MemoryDenyWriteExecute",
    "RestrictAddressFamilies", "RestrictNamespaces", "RestrictRealtime",
    "SystemCallArchitectures", "SystemCallErrorNumber", "SystemCallFilter")

ALLOWED = {
    "mounts on directories and files, as above": (
        "PrivateDevices", "PrivateTmp", "ProtectControlGroups", "ProtectHome",
        "ProtectKernelModules", "ProtectKernelTunables", "ProtectProc", "ProtectSystem"),
    "init_t may bind every TCP port": ("ListenStream", "Backlog"),
    "init_t may write to the watchdog, which is all that the keeper stores": (
        "FileDescriptorStoreMax",),
    "systemd sets them in its own child, before the domain changes": (
        "AmbientCapabilities", "CapabilityBoundingSet", "Environment", "LimitCORE", "LimitNOFILE",
        "MemoryMax", "Nice", "OOMScoreAdjust", "StandardError", "StandardInput",
        "SupplementaryGroups", "TasksMax", "UMask", "User"),
    "they only control systemd's own behavior": (
        "KillMode", "LogLevelMax", "NotifyAccess", "OOMPolicy", "RemainAfterExit", "Restart",
        "RestartSec", "RuntimeMaxSec", "SyslogIdentifier", "SyslogLevel", "TimeoutStartSec", "TimeoutStopSec",
        "TriggerLimitIntervalSec", "Type", "WatchdogSec"),
}


def options(unit):
    """(name, value) in the sections that say how a process or a socket is set up."""
    section = ""
    for line in map(str.strip, unit.replace("\\\n", " ").splitlines()):
        if line.startswith("["):
            section = line
        elif line and line[0] not in "#;" and section in ("[Service]", "[Socket]"):
            yield tuple(map(str.strip, line.split("=", 1)))


def obstacles(unit):
    found = list(options(unit))
    is_restricted = any(name in NO_NEW_PRIVILEGES for name, _ in found)
    for name, value in found:
        if name in MOUNTING:
            for path in (word.lstrip("-+") for word in value.split()):
                if PATHS.get(path) not in MOUNTS_ON:
                    yield f"{name}: no mount on {path} ({PATHS.get(path, 'not looked up')})"
        elif name in COMMANDS:
            program = value.split()[0].lstrip("-+!")
            if not program.startswith(BIN_T) and (program != SHELL or is_restricted):
                yield f"{name}: no unconfined domain is known for {program}"
        elif name not in NO_NEW_PRIVILEGES and not any(name in names for names in ALLOWED.values()):
            yield f"{name}: not looked up"


class Units(unittest.TestCase):
    def test_the_policy_allows_all_options_of_all_units(self):
        top = f"{CHECKOUT}/packaging/systemd"
        paths = [path for pattern in ("*.service", "*.socket", "*.d/*.conf")
                 for path in glob.glob(f"{top}/{pattern}")]
        self.assertIn(f"{top}/gaussha-quorumd.service", paths)
        for path in paths:
            self.assertTrue(list(options(read(path))), path)
            self.assertEqual(list(obstacles(read(path))), [], path)

    def test_what_is_denied_or_unknown_is_found(self):
        for lines, word in (("InaccessiblePaths=-/run/dbus -/run/systemd/private", "(socket)"),
                            ("ReadOnlyPaths=/etc/shadow", "not looked up"),
                            ("BindPaths=/run/dbus", "not looked up"),
                            ("ExecStartPre=-/bin/sh -c :\nNoNewPrivileges=yes", "/bin/sh"),
                            ("ExecStart=/opt/program", "/opt/program")):
            found, = obstacles(f"[Service]\n{lines}\n")
            self.assertIn(word, found)
