# SPDX-License-Identifier: GPL-2.0-or-later
"""One virtual machine: its QEMU, its commands, its resets and its log."""
import hashlib
import itertools
import json
import os
import queue
import shutil
import socket
import subprocess
import threading
import time

from tests.cluster.vm import network, selinux
from tests.polling import poll

QEMU = "qemu-system-x86_64"
MACHINES = {
    # The chipset has iTCO_wdt, which never resets this machine.
    "q35": ["-machine", "q35"],
    "i6300esb": ["-machine", "pc", "-device", "i6300esb"],
}
# Mostly to save emulated instructions.  With norandmaps QEMU reuses the translation of a
# program's code for the next process.
KERNEL_OPTIONS = ("console=ttyS0 quiet mitigations=off nokaslr norandmaps init_on_alloc=0 "
                  "cryptomgr.notests no_timer_check tsc=reliable random.trust_cpu=on systemd.show_status=0")
NO_SELINUX = "audit=0 lsm=yama"
# In the guests' time.  It only ends a test that hangs.
PATIENCE_S = 240


class GuestError(Exception):
    pass


def has_kvm():
    """Without the processor's support, a /dev/kvm runs only kernels that were made for it."""
    with open("/proc/cpuinfo", encoding="utf-8") as file:
        if not {"vmx", "svm"} & set(file.read().split()):
            return False
    return subprocess.run([QEMU, "-accel", "kvm", "-nodefaults", "-display", "none", "-S", "-monitor", "stdio"],
                          input=b"quit\n", capture_output=True, check=False).returncode == 0


class Host:
    """What all guests of a run share."""

    def __init__(self, image, files, slow_clock, policy):
        self.image, self.files, self.policy = image, files, policy
        self.audited = []    # (guest's name, line) for each record of the kernels' audit
        self.kvm = has_kvm()
        # KVM's clocks are the kernel's, which the library does not reach.
        self.slow = 1 if self.kvm else int(os.environ.get("SLOW") or 4)
        self.environment = [f"LD_PRELOAD={slow_clock}", f"SLOW={self.slow}", f"SLOW_EPOCH={int(time.time())}"]
        self.begun = time.monotonic()
        self.log_file = os.open(os.devnull, os.O_WRONLY)

    def log_to(self, path):
        with open(path, "wb") as file:
            os.dup2(file.fileno(), self.log_file, inheritable=False)

    def log(self, source, text):
        os.write(self.log_file, f"{time.monotonic() - self.begun:7.1f} {source} {text}\n".encode())

    def wait(self, what, condition, pause_s=0.1, patience_s=PATIENCE_S):
        """Returns the first true result of condition()."""
        if not (result := poll(condition, patience_s * self.slow, pause_s * self.slow)):
            raise GuestError(f"timed out waiting until {what}")
        return result


class Guest:
    def __init__(self, host, name, disk, checkpoint=None, machine="q35", masked=()):
        self.host, self.name, self.disk, self.machine, self.masked = host, name, disk, machine, masked
        self.qemu, self.channels, self.readers = None, {}, []
        self.numbers, self.replies, self.answers = itertools.count(), {}, queue.Queue()
        self.is_ready = False
        self.resets = 0
        self.watchdog_fired_at = None
        if checkpoint:
            shutil.copy(checkpoint, disk)
        else:
            subprocess.run(["qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b",
                            os.path.relpath(host.image / "disk", disk.parent), disk], check=True)

    def arguments(self):
        host = self.host
        options = [KERNEL_OPTIONS, selinux.KERNEL_OPTIONS if host.policy else NO_SELINUX,
                   f"systemd.hostname={self.name}",
                   f"systemd.machine_id={hashlib.sha256(self.name.encode()).hexdigest()[:32]}",
                   *(f"systemd.mask={unit}" for unit in self.masked)]
        return [
            *MACHINES[self.machine], "-nodefaults", "-display", "none", "-m", "2048",
            *(["-accel", "kvm", "-cpu", "host"] if host.kvm else ["-accel", "tcg", "-cpu", "qemu64,+rdrand"]),
            "-kernel", host.image / "kernel", "-initrd", host.image / "initrd", "-append", " ".join(options),
            # A flush reaches the host's page cache, which survives the end of QEMU.
            "-drive", f"file={self.disk},if=virtio,format=qcow2,cache=unsafe",
            "-drive", f"file={host.files},if=virtio,format=raw,readonly=on",
            "-netdev", f"tap,id=net,ifname={self.name},script=no,downscript=no",
            "-device", f"virtio-net-pci,netdev=net,mac={network.mac(self.name)},romfile=",
            "-device", "virtio-serial-pci,max_ports=4", "-device", "virtconsole,chardev=journal",
            "-device", "virtserialport,chardev=agent,nr=1",
            "-serial", "chardev:console", "-mon", "monitor,mode=control"]

    def power_on(self):
        handlers = {"agent": self.on_agent, "monitor": self.on_monitor, "console": self.on_console,
                    "journal": lambda line: self.host.log(self.name, line)}
        ends = {name: socket.socketpair() for name in handlers}
        self.host.log(self.name, "POWER ON")
        # In a process group of its own, so that Ctrl-C reaches the test only.
        self.qemu = subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", "env", *self.host.environment, QEMU,
             *(word for name, (_, far) in ends.items()
               for word in ("-chardev", f"socket,id={name},fd={far.fileno()}")), *self.arguments()],
            pass_fds=[far.fileno() for _, far in ends.values()], stdin=subprocess.DEVNULL, process_group=0)
        for name, (near, far) in ends.items():
            far.close()
            self.channels[name] = near
            self.readers.append(threading.Thread(target=self.read, args=(near, handlers[name]), daemon=True))
            self.readers[-1].start()
        self.monitor("qmp_capabilities")

    def cut_power(self):
        """The guest's page cache is lost."""
        if self.qemu is None:
            return
        self.qemu.kill()
        self.qemu.wait()
        while self.readers:
            self.readers.pop().join()
        self.qemu, self.is_ready = None, False
        self.host.log(self.name, "POWER CUT")

    @staticmethod
    def read(channel, handler):
        with channel, channel.makefile("rb") as lines:
            try:
                for line in lines:
                    handler(line.decode(errors="replace").rstrip("\r\n"))
            except ConnectionResetError:
                pass    # QEMU was killed before it had read everything.

    def on_console(self, line):
        self.host.log(self.name, "console: " + line)
        if "] audit: " in line:
            self.host.audited.append((self.name, line))
        if "softdog: Initiating system reboot" in line:
            self.watchdog_fired_at = time.monotonic()

    def on_monitor(self, line):
        message = json.loads(line)
        if message.get("event") == "WATCHDOG":
            self.watchdog_fired_at = time.monotonic()
        # The firmware resets a machine once more while it starts.
        elif message.get("event") == "RESET":
            self.host.log(self.name, "RESET")
            if self.is_ready:
                self.is_ready = False
                self.resets += 1
        elif "return" in message or "error" in message:
            self.answers.put(message)

    def on_agent(self, line):
        number, _, text = line.partition(":")
        if line.endswith("ready:") and number not in self.replies:
            self.is_ready = True
        elif number in self.replies:
            self.replies[number].put(text)

    def monitor(self, command):
        self.channels["monitor"].sendall(json.dumps({"execute": command}).encode())
        answer = self.answers.get(timeout=PATIENCE_S)
        if "error" in answer:
            raise GuestError(f"{self.name}: {command}: {answer['error']}")

    def wait_ready(self):
        def is_ready():
            if self.qemu.poll() is not None:
                raise GuestError(f"{self.name}: QEMU has ended with status {self.qemu.returncode}")
            return self.is_ready
        self.host.wait(f"{self.name} accepts commands", is_ready, 0.02)

    def start(self, command):
        """Starts a shell command of one line as root.  Returns the queue of its output."""
        self.wait_ready()
        number = str(next(self.numbers))
        self.replies[number] = queue.Queue()
        self.host.log(self.name, "# " + command)
        self.channels["agent"].sendall(f"{number} {command}\n".encode())
        return self.replies[number]

    def attempt(self, command):
        """Returns the command's status and output.  The status is None if a reset ended it."""
        self.wait_ready()
        resets, lines = self.resets, []
        reply = self.start(command)
        while True:
            self.host.wait(f"{self.name} continues with: {command}",
                           lambda: not reply.empty() or self.resets > resets, 0.01)
            if reply.empty():
                return None, "\n".join(lines)
            line = reply.get()
            if line.startswith("=exit "):
                return int(line.split()[1]), "\n".join(lines)
            lines.append(line)
            if line:
                self.host.log(self.name, "> " + line)

    def run(self, command):
        status, output = self.attempt(command)
        if status != 0:
            raise GuestError(f"{self.name}: {command}: "
                             + ("the guest was reset" if status is None else f"status {status}") + f"\n{output}")
        return output

    def wait_reset(self, before):
        """Waits for the reset that follows the given number of resets."""
        self.host.wait(f"{self.name} is reset", lambda: self.resets > before, 0.005)

    def reboot(self):
        before = self.resets
        self.start("reboot")
        self.wait_reset(before)
