#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a build offers to people and programs, a line each, out of its own mouth:
meta-data, help, manual pages, JSON, metrics, exit codes.

usage: offered.py CHECKOUT SAMPLES >offered.txt, of a checkout that is built"""
import glob
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree

os.environ["LANGUAGE"] = "en"

# What ends how, on a host without a cluster.
ENDINGS = """
gaussha
gaussha help
gaussha help nonsense
gaussha nonsense
gaussha --version
gaussha status
gaussha status --nonsense
gaussha switchover --to
gaussha history
gaussha promote
gausshad --version
gausshad nonsense
gaussha-quorumd --version
gaussha-quorumd nonsense
fence_gaussha --version
fence_gaussha -o metadata
fence_gaussha -o nonsense
opengauss meta-data
opengauss usage
opengauss nonsense
opengauss validate-all
vip meta-data
vip usage
vip nonsense
vip validate-all
""".strip().splitlines()


class Build:
    def __init__(self, checkout):
        self.checkout = os.path.abspath(checkout)

    def read(self, path):
        with open(f"{self.checkout}/{path}", encoding="utf-8") as file:
            return file.read()

    def run(self, line, **more):
        program, *words = line.split()
        return subprocess.run(
            [f"{self.checkout}/build/{program}", *words], stdin=subprocess.DEVNULL, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, timeout=60, check=False, **more)

    def says(self, line):
        return self.run(line).stdout


def files(build):
    """What is installed, documentation apart, and with which mode and owner."""
    for line in build.read("tests/host/packaging/files.txt").splitlines():
        if not line.startswith("#") and "/share/doc/" not in line:
            yield f"file {line}"


def attributes(element):
    return "".join(f" {name}={value}" for name, value in sorted(element.attrib.items())
                   if name != "name")


def meta_data(name, text):
    """Parameters with their types and defaults, and actions.  A parameter may
    become reloadable, and an action may get more time."""
    root = ElementTree.fromstring(text)
    for parameter in root.iter("parameter"):
        content = parameter.find("content")
        flags = "".join(f" {flag}" for flag in ("unique", "required")
                        if parameter.get(flag) == "1")
        yield f"parameter {name} {parameter.get('name')}{flags}{attributes(content)}"
        for option in content.iter("option"):
            yield f"value {name} {parameter.get('name')} {option.get('value')}"
        for getopt in parameter.iter("getopt"):
            yield f"option {name} {getopt.get('mixed')}"
        if parameter.get("reloadable") == "1":
            yield f"reloadable {name} {parameter.get('name')}"
    for action in root.iter("action"):
        role = f" role={action.get('role')}" if action.get("role") else ""
        yield f"action {name} {action.get('name')}{role}"


def words(build):
    """What can be typed after gaussha."""
    for command in re.findall(r"^    ([a-z]+) ", build.says("gaussha help"), re.M):
        text = build.says(f"gaussha help {command}")
        yield f"command gaussha {command}"
        for option, value in re.findall(r"^    (--[a-z-]+)(?: +([A-Z]+))? ", text, re.M):
            yield f"option gaussha {command} {option} {value}".rstrip()
    for daemon in ("gausshad", "gaussha-quorumd"):
        for option in re.findall(r"--[a-z]+", build.says(f"{daemon} --help")):
            yield f"option {daemon} {option}"


def manuals(build):
    """Options that a page names, and what a list there explains."""
    for path in sorted(glob.glob(f"{build.checkout}/doc/man/*.[18]")):
        name = os.path.basename(path)
        text = build.read(f"doc/man/{name}").replace("\\-", "-")
        for option in re.findall(r"--[a-z][a-z-]+", text):
            yield f"manual {name} {option}"
        for item in re.findall(r"^\.TP\n\.B[RI]? (.*)$", text, re.M):
            for word in re.findall(r"[a-z][a-z_-]+(?:_[a-z]+|\b)", item):
                yield f"manual {name} {word}"


def keys(value, path):
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from keys(inner, f"{path}.{name}" if path else name)
    elif isinstance(value, list):
        for inner in value:
            yield from keys(inner, f"{path}[]")
    else:
        yield f"{path} {type(value).__name__}"


def status(build, samples):
    """What a keeper says that has the samples on its disk."""
    with tempfile.TemporaryDirectory() as top:
        archives = glob.glob(f"{build.checkout}/build/*.a")
        subprocess.run(
            ["cc", "-std=gnu11", "-D_GNU_SOURCE", f"-I{build.checkout}",
             f"{build.checkout}/tests/unit/compat/words.c", "-o", f"{top}/words",
             "-Wl,--start-group", *archives, "-Wl,--end-group", "-lxml2", "-ljson-c", "-lpq", "-lqb",
             "-lcpg", "-lquorum", "-lvotequorum", "-lcmap", "-lcfg", "-lcorosync_common",
             "-lcrypto", *subprocess.check_output(["pkg-config", "--cflags", "--libs", "gio-2.0"],
                                                  text=True).split()],
            check=True)
        # A copy, because a keeper renames a record that is not of the file's database.
        os.mkdir(f"{top}/state")
        for path in glob.glob(f"{samples}/db.*") + [f"{samples}/fencings"]:
            shutil.copy(path, f"{top}/state")
        said = subprocess.run([f"{top}/words", f"{top}/state"], text=True, check=True,
                              stdout=subprocess.PIPE, stderr=subprocess.DEVNULL).stdout
    history, now, *rest = said.splitlines()
    for name, text in (("history", history), ("status", now)):
        for key in keys(json.loads(text), ""):
            yield f"json {name} {key}"
    for line in rest:
        metric = re.match(r"(gaussha_[a-z_]+)(?:\{(.*)\})? ", line)
        if metric:
            labels = ",".join(re.findall(r'([a-z]+)="', metric[2] or ""))
            yield f"metric {metric[1]} {labels}".rstrip()
        elif line.startswith(("attribute ", "property ")):
            yield line


def endings(build):
    for line in ENDINGS:
        yield f"exit {build.run(line).returncode} {line}"


def offered(checkout, samples):
    """All of it, as a sorted list."""
    build = Build(checkout)
    found = set(files(build)) | set(words(build)) | set(manuals(build)) | set(endings(build))
    for name, question in (("opengauss", "opengauss meta-data"), ("vip", "vip meta-data"),
                           ("fence_gaussha", "fence_gaussha -o metadata")):
        found |= set(meta_data(name, build.says(question)))
    found |= set(status(build, samples))
    return sorted(found)


if __name__ == "__main__":
    print("\n".join(offered(*sys.argv[1:])))
