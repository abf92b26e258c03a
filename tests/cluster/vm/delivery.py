# SPDX-License-Identifier: GPL-2.0-or-later
"""The files that an administrator copies to a server, as a tar archive on a second disk."""
import pathlib
import shutil
import tempfile

from tests import CHECKOUT
from tests.cluster.vm.system import output

UNPACK = "rm -rf /root/*.deb && tar -xmf /dev/vdb -C /root"
ARCHIVE = "openGauss-Server-6.0.2-x86_64.tar.bz2"
RELEASED = "released/gaussha.deb"


def last_release():
    return pathlib.Path(CHECKOUT, "tests/unit/compat/releases").read_text(encoding="utf-8").split()[-2]


def make(build, package, path):
    with tempfile.TemporaryDirectory() as name:
        root = pathlib.Path(name)
        shutil.copy(package, root)
        shutil.copy(build / "vm/starve", root)
        (root / RELEASED).parent.mkdir()
        for released in build.glob(f"released/{last_release()}/deb/gaussha_*.deb"):
            shutil.copy(released, root / RELEASED)
        output("tar", "-cjf", root / ARCHIVE, "-C", build / "double", "./bin", "./etc", "./lib", "./share")
        (root / "password").write_text("secret of pcs\n")
        (root / "password").chmod(0o600)
        output("tar", "-cf", path, "-C", root, *(file.name for file in root.iterdir()))
    return path
