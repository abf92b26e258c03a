# SPDX-License-Identifier: GPL-2.0-or-later
"""Many TCP connections without timeouts or keepalive, and a server that never replies.
`inside(*words)` makes the command line that runs a program on a test's host."""
import json
import subprocess

PORT = 7432

PRELUDE = """
import json, resource, select, socket, sys, time
most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
def reply(value):
    print(json.dumps(value), flush=True)
"""
SERVER = """
server = socket.create_server(("", int(sys.argv[1])), family=socket.AF_INET6,
                              dualstack_ipv6=True, backlog=4096)
reply("ready")
held, events = {}, select.epoll()
events.register(server, select.EPOLLIN)
while True:
    for fd, _ in events.poll():
        if fd in held:
            held.pop(fd).close()
        else:
            one = server.accept()[0]
            held[one.fileno()] = one
            events.register(one, select.EPOLLRDHUP)
"""
CLIENTS = """
address, port, count, own_port = sys.argv[1], *map(int, sys.argv[2:])
source = ("", own_port) if own_port else None
held = [socket.create_connection((address, port), 20, source) for _ in range(count)]
events = select.epoll()
for one in held:
    events.register(one, select.EPOLLONESHOT)
reply([one.getsockname()[:2] for one in held])
events.register(sys.stdin, select.EPOLLIN)
ended, last = 0, 0
while True:
    for fd, _ in events.poll():
        if fd != 0:
            ended, last = ended + 1, time.monotonic()
        elif (line := sys.stdin.readline()) == "send\\n":
            reply([one.send(b"?") for one in held])
        elif line:
            reply([ended, last])
        else:
            sys.exit()
"""


class Program:
    def __init__(self, inside, text, *words):
        self.child = subprocess.Popen(inside("/usr/bin/python3", "-ISc", PRELUDE + text, *map(str, words)),
                                      stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def reply(self):
        return json.loads(self.child.stdout.readline())

    def request(self, word):
        print(word, file=self.child.stdin, flush=True)
        return self.reply()

    def end(self):
        self.child.kill()
        self.child.wait()
        self.child.stdin.close()
        self.child.stdout.close()


class Server(Program):
    def __init__(self, inside, port=PORT):
        super().__init__(inside, SERVER, port)
        assert self.reply() == "ready"


class Crowd(Program):
    def __init__(self, inside, address, count=3, port=PORT, own_port=0):
        super().__init__(inside, CLIENTS, address, port, count, own_port)
        self.address = address
        self.ends = self.reply()    # the address and port of each client

    def send(self):
        self.request("send")

    def count_open(self):
        """The number of connections that have had no error."""
        return len(self.ends) - self.request("count")[0]

    def last_error(self):
        """As time.monotonic()."""
        return self.request("count")[1]
