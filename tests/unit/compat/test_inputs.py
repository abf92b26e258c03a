# SPDX-License-Identifier: GPL-2.0-or-later
"""An input file that a release accepted keeps its meaning.

Every release and this tree get the files of inputs.py, in all their spellings.
node.conf and corosync.conf go to the program, gaussha import.  The commands that
read the other files need a cluster, so read.c calls each release's readers.

Needs make all released."""
import glob
import os
import re
import shlex
import subprocess
import tempfile
import unittest

import pytest

from tests import CHECKOUT
from tests.unit.compat import inputs

pytestmark = pytest.mark.rotating

HERE = os.path.dirname(os.path.realpath(__file__))

with open(f"{HERE}/releases", encoding="utf-8") as listed:
    RELEASES = [line.split()[0] for line in listed if not line.startswith("#")]
TREE = "this tree"

# Runs the program with the files of each directory.
IMPORT = """
program=$1; shift
mount -t tmpfs tmpfs /etc/corosync || exit
for place; do
    rm -f /etc/corosync/corosync.conf
    [ ! -e "$place/corosync.conf" ] || cp "$place/corosync.conf" /etc/corosync
    "$program" import "$place/node.conf" 2>/dev/null
    printf '\\0%s\\0' $?
done
"""


def write(top, files):
    """Makes a directory with these files."""
    place = tempfile.mkdtemp(dir=top)
    os.chmod(place, 0o755)
    for name, content in files.items():
        with open(f"{place}/{name}", "wb") as file:
            file.write(content)
        os.chmod(f"{place}/{name}", 0o644)
    return place


def number(release):
    return 999999 if release == TREE else int("{}{:0>2}{:0>2}".format(*release.split(".")))


def meaning_of_word(word):
    name, _, value = word.partition("=")
    if name != "metadatabase":
        return word
    pairs = re.findall(r"(\w+)=(?:'((?:\\.|[^'])*)'|(\S*))", value)
    return str([(key, re.sub(r"\\(.)", r"\1", quoted) or bare) for key, quoted, bare in pairs])


def meaning_of_plan(script):
    """What the plan takes from the files, without the settings that GaussHA adds by itself."""
    found = set(re.findall(r"(?m)^# +(address: .*)$", script))
    for line in script.splitlines():
        if not line.startswith("pcs "):
            continue
        words = shlex.split(line.replace(" cidr_netmask=", "/"))
        if words[1:3] == ["cluster", "setup"]:
            found |= {f"cluster {words[3]}", re.split(" transport | totem ", " ".join(words[4:]))[0]}
        elif words[1:3] == ["resource", "create"]:
            found |= {f"{words[3]} {meaning_of_word(word)}" for word in words[4:] if "=" in word
                      and not re.match(r"(gausshome|interval|role|timeout|on-fail|local_access|replication_access)=", word)}
        elif words[1] in ("node", "constraint"):
            found.add(" ".join(words))
    return found


class Case(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        directory = tempfile.TemporaryDirectory()
        cls.addClassCleanup(directory.cleanup)
        cls.top = directory.name
        os.chmod(cls.top, 0o755)

    def assert_spellings_keep_their_meaning(self, names, read):
        """read: for each release and this tree, what each spelling means.  A release
        accepted a spelling if it read the same as from the plain file, the first."""
        for release in read.keys() - {TREE}:
            self.assertEqual(read[release][0], read[TREE][0], release)
            lost = [name for name, then, now in zip(names, read[release], read[TREE])
                    if then == read[release][0] and now != then]
            self.assertEqual(lost, [], release)


@unittest.skipUnless(os.geteuid() == 0, "mounts /etc/corosync")
class Programs(Case):
    def scripts(self, places):
        """For each release and this tree: the plans, with None for a refusal."""
        found = {}
        for release in (*RELEASES, TREE):
            program = (f"{CHECKOUT}/build/gaussha" if release == TREE
                       else f"{CHECKOUT}/build/released/{release}/root/usr/bin/gaussha")
            parts = subprocess.run(
                ["unshare", "--mount", "--net", "sh", "-c", IMPORT, "sh", program, *places],
                env=dict(os.environ, GAUSSHOME="/opt/og", LC_ALL="C"), stdout=subprocess.PIPE,
                check=True, timeout=300).stdout.decode(errors="surrogateescape").split("\0")
            self.assertEqual(len(parts), 2 * len(places) + 1)
            self.assertLessEqual(set(parts[1::2]), {"0", "1"}, release)
            found[release] = [script if status == "0" else None
                              for script, status in zip(parts[::2], parts[1::2])]
        return found

    def plans(self, places):
        return {release: [script and meaning_of_plan(script) for script in scripts]
                for release, scripts in self.scripts(places).items()}

    def test_node_conf_is_read_however_it_was_saved(self):
        for text, words in ((inputs.PAIR, {"cluster sales", "db port=26000", "db mode=lite"}),
                            (inputs.ZONES, {"db cascades=host4", "vip2 ip=fd00::200/64"})):
            names, contents = zip(*inputs.saved(text))
            read = self.plans([write(self.top, {"node.conf": one}) for one in contents])
            self.assertLessEqual(words, read[TREE][0])
            self.assert_spellings_keep_their_meaning(names, read)
            self.assertEqual([name for name, plan in zip(names, read[TREE])
                              if plan != read[TREE][0]], ["no signs"])

    def test_the_values_of_node_conf_keep_their_plans(self):
        texts = [inputs.PAIR.replace(old, new, 1) for old, new in inputs.VALUES]
        self.assertNotIn(inputs.PAIR, texts)
        scripts = self.scripts([write(self.top, {"node.conf": text.encode(errors="surrogateescape")})
                                for text in texts])
        for i, (_, value) in enumerate(inputs.VALUES):
            now = scripts[TREE][i]
            accepted = [release for release in RELEASES if scripts[release][i]]
            with self.subTest(value=value):
                self.assertTrue(accepted and now, (accepted, now))
                for release in accepted:
                    self.assertEqual(meaning_of_plan(scripts[release][i]), meaning_of_plan(now), release)

    def test_corosync_conf_names_the_nodes(self):
        # Corosync does not start with these.
        invalid = ("byte order mark", "byte order mark and CRLF", "full-width comments")
        names, contents = zip(*(one for one in inputs.saved(inputs.COROSYNC)
                                if one[0] not in invalid))
        read = self.plans([write(self.top, {"node.conf": inputs.PAIR.encode(), "corosync.conf": one})
                           for one in contents])
        self.assertIn("pcs node attribute right zone=zone1", read[TREE][0])
        self.assert_spellings_keep_their_meaning(names, read)


def sources_of(root, flags):
    """The sources of the headers that read.c includes, and so on."""
    found, fresh = set(), {f"{HERE}/read.c"}
    while fresh:
        found |= fresh
        rules = subprocess.run(["cc", "-MM", *flags, *fresh], cwd=root, check=True, text=True,
                               stdout=subprocess.PIPE).stdout
        fresh = {f"{stem}.c" for stem in re.findall(r"(\S+)\.h\b", rules)
                 if os.path.exists(f"{root}/{stem}.c")} - found
    return sorted(found)


class Readers(Case):
    def build(self, release):
        program = f"{self.top}/read-{number(release)}"
        flags = ["-std=gnu11", "-D_GNU_SOURCE", f"-DRELEASE={number(release)}", "-I.",
                 f'-DGAUSSHA_VERSION="{release}"', '-DVIP_PROGRAM="vip"', '-DLOCALE_DIRECTORY="locale"',
                 *subprocess.check_output(["pkg-config", "--cflags", "libqb", "libpq", "libxml-2.0", "gio-2.0"],
                                          text=True).split()]
        if release == TREE:
            root = CHECKOUT
            sources = [f"{HERE}/read.c", "-Wl,--start-group", *glob.glob(f"{root}/build/*.a"),
                       "-Wl,--end-group"]
        else:
            root = f"{self.top}/gaussha-{release}"
            subprocess.run(["tar", "-xJf", f"{HERE}/{release}/source.tar.xz", "-C", self.top],
                           check=True)
            sources = sources_of(root, flags)
        subprocess.run(["cc", *flags, "-ffunction-sections", "-fdata-sections", "-Wl,--gc-sections",
                        *sources, "-o", program, "-lqb", "-lxml2", "-ljson-c", "-ldl",
                        "-lgio-2.0", "-lgobject-2.0", "-lglib-2.0"], cwd=root, check=True)
        return program

    def test_every_file_keeps_its_meaning(self):
        programs = {release: self.build(release) for release in (*RELEASES, TREE)}
        for kind, (text, meaning) in inputs.FILES.items():
            name = os.path.basename(kind)
            names, contents = zip(*inputs.saved(text))
            paths = [f"{write(self.top, {name: content})}/{name}" for content in contents]
            read = {}
            for release, program in programs.items():
                done = subprocess.run([program, kind, *paths], stdout=subprocess.PIPE,
                                      timeout=60, check=False)
                self.assertIn(done.returncode, (0, 2), (kind, release))
                if done.returncode == 0:
                    read[release] = done.stdout.decode(errors="replace").split("\n")[:-1]
                    self.assertEqual(len(read[release]), len(names))
            with self.subTest(kind=kind):
                self.assertIn(RELEASES[-1], read)
                self.assertEqual(read[TREE][0], f" {meaning}")
                self.assert_spellings_keep_their_meaning(names, read)
