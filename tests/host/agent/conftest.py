# SPDX-License-Identifier: GPL-2.0-or-later
"""Each case of an agent has its own hosts and servers."""
import os
import pathlib
import tempfile

import pytest

from tests.host.agent import opengauss_bed, vip_bed
from tests.harness.one_host import CHECKOUT, own_host, read


@pytest.fixture
def host():
    with own_host():
        yield


@pytest.fixture
def tmp_path(host):
    """pytest's own fixture keeps one folder for all cases, which does not exist on this host."""
    return pathlib.Path(tempfile.mkdtemp())


@pytest.fixture
def launcher():
    """A case may override it with a program that starts the agent and the keeper."""
    return ()


@pytest.fixture
def bed(host, launcher):
    made = opengauss_bed.Bed(*launcher)
    made.keeper.start()
    yield made
    made.print_logs()


@pytest.fixture(params=["build", pytest.param("build-san", marks=pytest.mark.rotating)])
def a(host, request):
    """The host of the vip agent, which is built without and with sanitizers."""
    os.mknod(vip_bed.LOG)
    yield vip_bed.Host("a", 1, f"{CHECKOUT}/{request.param}/vip")
    print(read(vip_bed.LOG))


@pytest.fixture
def b(a):
    """The neighbour of a."""
    made = vip_bed.Host("b", 2, a.program)
    vip_bed.join(a, made)
    return made
