# SPDX-License-Identifier: GPL-2.0-or-later
"""`gaussha health` on a socket of systemd's, without a keeper: what connections
that send nothing, or only half a request, do to a load balancer."""
import os
import resource
import signal
import socket
import subprocess
import time
import unittest

import pytest

from tests import CHECKOUT
from tests.harness import speed

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("host")]


CLI = os.path.join(CHECKOUT, os.environ.get("CLI", "build/gaussha"))
IDLE = 1000
# A balancer's check must not take longer, whatever others do.
SOON_S = 0.5


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


class Served(unittest.TestCase):
    def setUp(self):
        soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        self.addCleanup(resource.setrlimit, resource.RLIMIT_NOFILE, (soft, hard))
        self.start()
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(4096, hard), hard))

    def start(self, *options):
        self.port = free_port()
        # pylint: disable-next=consider-using-with
        self.service = service = subprocess.Popen(
            ["systemd-socket-activate", *options, "-l", f"127.0.0.1:{self.port}", CLI, "health"],
            stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(service.wait)
        self.addCleanup(service.kill)
        end = time.monotonic() + 20
        while time.monotonic() < end:
            try:
                self.connect().close()
                return
            except ConnectionRefusedError:
                time.sleep(0.02)
        self.fail("nothing listens")

    def connect(self):
        connection = socket.create_connection(("127.0.0.1", self.port), timeout=10)
        self.addCleanup(connection.close)
        return connection

    def ask(self, request=b"OPTIONS /primary HTTP/1.0\r\n\r\n"):
        """The response, and how long it took."""
        begun = time.monotonic()
        connection = self.connect()
        connection.sendall(request)
        return self.read(connection), time.monotonic() - begun

    def read(self, connection):
        said = b""
        while more := connection.recv(65536):
            said += more
        return said.decode()

    @pytest.mark.speed
    def test_a_balancer_is_answered_at_once_beside_a_thousand_idle_connections(self):
        self.assertIn("503", self.ask()[0])
        idle = [self.connect() for _ in range(IDLE)]
        for _ in range(20):
            said, took_s = self.ask()
            self.assertIn("HTTP/1.0 503 Service Unavailable", said)
            speed.limit(took_s, SOON_S, "the balancer's wait")
            idle += [self.connect() for _ in range(50)]

    def test_a_flood_from_one_host_does_not_close_the_connection_of_another(self):
        """The service is stopped meanwhile, so that it finds all of them at once."""
        self.ask()
        self.service.send_signal(signal.SIGSTOP)
        balancer = socket.create_connection(("127.0.0.1", self.port), 10, ("127.0.0.2", 0))
        self.addCleanup(balancer.close)
        for _ in range(510):
            self.connect()
        self.service.send_signal(signal.SIGCONT)
        self.assertIn("400 Bad Request", self.read(balancer), "it had its whole second")

    @pytest.mark.speed
    def test_a_request_that_is_not_whole_after_a_second_is_refused(self):
        connection = self.connect()
        begun = time.monotonic()
        connection.sendall(b"GET /primary HTTP/1.0\r\n")
        self.assertIn("400 Bad Request", self.read(connection))
        speed.limit(time.monotonic() - begun, 3, "the refusal")

    def test_a_request_may_come_in_pieces(self):
        connection = self.connect()
        for piece in (b"GET /li", b"veness HTTP/1.0\r\n", b"\r\n"):
            connection.sendall(piece)
            time.sleep(0.05)
        self.assertIn("503", self.read(connection))

    def test_what_is_no_request_is_refused(self):
        for request in (b"nonsense\r\n\r\n", b"GET / HTTP/1.0\0\r\n\r\n", b"x" * 8191):
            self.assertIn("400 Bad Request", self.ask(request)[0], request[:20])
        self.assertIn("gaussha_keeper_answers 0", self.ask(b"GET /metrics HTTP/1.0\r\n\r\n")[0])

    def test_the_kernel_drops_a_response_that_is_not_read(self):
        """Connections have the option of the socket that they were accepted on."""
        with socket.create_server(("127.0.0.1", 0)) as listener:
            # pylint: disable-next=consider-using-with
            service = subprocess.Popen(
                ["sh", "-c", 'LISTEN_PID=$$ LISTEN_FDS=1 exec "$0" health 3<&0', CLI],
                stdin=listener)
            self.addCleanup(service.wait)
            self.addCleanup(service.kill)
            self.port = listener.getsockname()[1]
            self.assertIn("503", self.ask()[0])
            self.assertEqual(
                listener.getsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT), 5000)

    def test_one_process_for_each_connection_still_works(self):
        """As sockets with Accept=yes start it."""
        self.start("--accept", "--inetd")
        self.assertIn("503", self.ask()[0])
