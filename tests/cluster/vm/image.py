# SPDX-License-Identifier: GPL-2.0-or-later
"""What a guest boots from: kernel, initrd and the disk of a server without GaussHA.
All of it is made on the host, at native speed."""
import hashlib
import lzma
import pathlib
import shutil
import subprocess
import tempfile

from tests.cluster.vm import network, selinux, system

HERE = pathlib.Path(__file__).resolve().parent
MODULES = ("virtio_pci", "virtio_blk", "virtio_console", "crc32c_generic", "ext4")
MASKED = """
apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer e2scrub_all.timer e2scrub_reap.service
fstrim.timer logrotate.timer getty.target serial-getty@.service postgresql.service
systemd-tmpfiles-clean.timer logd.service
""".split()
AGENT_UNIT = """[Unit]
Description=Commands of the test
DefaultDependencies=no
After=basic.target
[Service]
ExecStart=/usr/local/sbin/test-agent
Environment=HOME=/root
WorkingDirectory=/root
"""


def profile(node):
    return (f"[connection]\nid={node}\ntype=ethernet\n[ethernet]\nmac-address={network.mac(node)}\n"
            f"[ipv4]\nmethod=manual\naddress1={network.address(node)}/24,{network.GATEWAY}\n"
            "[ipv6]\nmethod=disabled\n")


def configure(tree):
    def write(name, text, mode=0o644):
        (tree / name).parent.mkdir(parents=True, exist_ok=True)
        (tree / name).write_text(text)
        (tree / name).chmod(mode)

    def link(name, target):
        (tree / name).unlink(missing_ok=True)
        (tree / name).symlink_to(target)

    # The name and the machine's id come from the kernel's command line.
    (tree / "etc/hostname").unlink(missing_ok=True)
    write("etc/machine-id", "")
    write("etc/resolv.conf", "")
    write("etc/apt/sources.list", "")
    write("etc/hosts", "127.0.0.1 localhost\n" + "".join(f"{network.address(n)} {n}\n" for n in network.NODES))
    for node in network.NODES:
        write(f"etc/NetworkManager/system-connections/{node}.nmconnection", profile(node), 0o600)
    # The host receives the journal at once, so a power cut loses none of it.
    write("etc/systemd/journald.conf.d/test.conf",
          "[Journal]\nStorage=volatile\nForwardToConsole=yes\nTTYPath=/dev/hvc0\nMaxLevelConsole=info\n")
    # By default pcsd starts ten workers, each with its own interpreter.
    write("etc/systemd/system/pcsd.service.d/test.conf", "[Service]\nEnvironment=PCSD_WORKER_COUNT=1\n")
    write("usr/local/sbin/test-agent", (HERE / "agent").read_text(), 0o755)
    write("etc/systemd/system/test-agent.service", AGENT_UNIT)
    link("etc/systemd/system/multi-user.target.wants/test-agent.service", "../test-agent.service")
    for unit in MASKED:
        link(f"etc/systemd/system/{unit}", "/dev/null")
    # A case starts the NFS server when it needs one.
    for wanted in list(tree.glob("etc/systemd/system/*.wants/*")):
        if wanted.name.startswith(("nfs-", "rpcbind.")):
            wanted.unlink()
    # With a script beside its unit, "systemctl enable" reloads systemd several times.
    for name in ("corosync", "pacemaker", "pcsd", "pcsd-ruby", "nfs-common", "nfs-kernel-server", "rpcbind"):
        (tree / "etc/init.d" / name).unlink(missing_ok=True)
    # Otherwise the first boot builds caches again that the packages have built.
    write("etc/.updated", "")
    write("var/.updated", "")


def unpack_kernel(packed, path):
    """QEMU starts the ELF file directly, so the guest need not decompress it."""
    data = packed.read_bytes()
    path.write_bytes(lzma.LZMADecompressor().decompress(data[data.index(b"\xfd7zXZ\0\0"):]))


def make_initrd(tree, version, path):
    needed = system.output("chroot", tree, "modprobe", "--show-depends", "--all", "-S", version, *MODULES)
    modules = dict.fromkeys(line.split()[1] for line in needed.splitlines()
                            if line.startswith("insmod") and "crc32c-intel" not in line)
    with tempfile.TemporaryDirectory() as name:
        root = pathlib.Path(name)
        for file in ("/bin/busybox", *modules):
            shutil.copy(f"{tree}{file}", root)
        (root / "init").write_text(
            "#!/busybox sh\n/busybox mkdir -p /dev /new\n/busybox mount -t devtmpfs none /dev\n"
            + "".join(f"/busybox insmod /{pathlib.Path(module).name}\n" for module in modules)
            + "/busybox mount -t ext4 -o noatime /dev/vda /new\nexec /busybox switch_root /new /sbin/init\n")
        (root / "init").chmod(0o755)
        with open(path, "wb") as archive:
            subprocess.run([root / "busybox", "cpio", "-o", "-H", "newc"], cwd=root, stdout=archive, check=True,
                           input="".join(f"{file.name}\n" for file in root.iterdir()).encode())


def make_disk(tree, policy, path):
    with tempfile.TemporaryDirectory(dir=path.parent) as copy:
        if policy:
            system.output("cp", "-aT", tree, copy)
            tree = pathlib.Path(copy)
            selinux.install(policy, tree)
        system.output("mke2fs", "-q", "-t", "ext4", "-E", "lazy_itable_init=0", "-d", tree, path, "8G")


def make(directory, policy):
    """Returns the directory with the files kernel, initrd and disk; makes it if it is outdated.
    The images with and without a policy of SELinux are kept side by side."""
    sources = b"".join((HERE / name).read_bytes() for name in ("image.py", "system.py", "network.py", "agent"))
    kind = "selinux" if policy else "image"
    if policy:
        sources += selinux.checksum(policy)
    path = directory / f"{kind}-{hashlib.sha256(sources).hexdigest()[:12]}"
    if path.exists():
        return path
    print(f"vm: making the guests' system, which takes some minutes; see {directory}/system.log", flush=True)
    for old in directory.glob(f"{kind}-*"):
        shutil.rmtree(old)
    unfinished = directory / f"{kind}-unfinished"
    unfinished.mkdir()
    with open(directory / "system.log", "w", encoding="utf-8") as log:
        tree = system.tree(directory, log)
    configure(tree)
    packed, = tree.glob("boot/vmlinuz-*")
    unpack_kernel(packed, unfinished / "kernel")
    make_initrd(tree, packed.name.removeprefix("vmlinuz-"), unfinished / "initrd")
    make_disk(tree, policy, unfinished / "disk")
    return unfinished.rename(path)
