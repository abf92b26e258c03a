# SPDX-License-Identifier: GPL-2.0-or-later
"""The installer's static configuration file, as gs_guc uses it: with one, the
names of synchronous standbys are only those that stand in it.

openGauss's own file is binary.  The double's has one instance a line:

    ID NODE ZONE DATADIR        6002 n2 AZ1 /var/lib/opengauss/db
"""
import collections
import os
import re

import face
from face import put

Instance = collections.namedtuple("Instance", "name node zone datadir")
INCORRECT = "ERROR: The value of pamameter synchronous_standby_names is incorrect."


class Refused(Exception):
    """The value is not taken."""


def path():
    return os.path.join(os.environ["GAUSSHOME"], "bin", "cluster_static_config")


def exists():
    return os.path.exists(path())


def read():
    """All instances; Refused where the file is none of these."""
    try:
        with open(path(), encoding="utf-8") as file:
            lines = [line.split() for line in file]
        return [Instance(f"dn_{int(number)}", node, zone, datadir)
                for number, node, zone, datadir in lines]
    except (OSError, ValueError):
        put("ERROR: Invalid return value from read_config_file\n"
            "ERROR: Failed to get cluster information from static configuration file.")
        raise Refused from None


def standbys(instances, datadir):
    """The others, seen from the node gs_guc runs on."""
    host = os.uname().nodename
    if not any(each.node == host and each.datadir == datadir for each in instances):
        put("Failed: cannot find the expected data dir")
        raise Refused
    return [each for each in instances if each.node != host]


def of_zones(words, others, instances):
    """The names that stand for up to three zones, the own one first; None where
    one is no zone."""
    own = [each.zone for each in instances if each.node == os.uname().nodename]
    zones = sorted(dict.fromkeys(words[:3]), key=lambda zone: zone not in own)
    for zone in zones:
        if not any(each.zone == zone for each in instances):
            face.complain(f'ERROR: The AZ name "{zone}" does not be found on cluster. please '
                          f'makesure the AZ string "{",".join(words)}" is correct.')
            return None
    return [each.name for zone in zones for each in others if each.zone == zone]


def group(text, datadir, instances):
    """One group of the list, as gs_guc writes it into the file."""
    text = re.sub(r"\s", "", text)
    if not text or text[0] == "*":
        return text
    found = re.fullmatch(r"(FIRST|ANY|)(NODE|)(?:([1-7])\(([^*)][^)]*)\)|([^(\d][^(]*))", text)
    if not found:
        put(INCORRECT)
        raise Refused
    method, _, count, in_brackets, plain = found.groups()
    words = (in_brackets or plain).split(",")
    others = standbys(instances, datadir)
    names = of_zones(words, others, instances)
    if names is None:
        if not set(words) <= {each.name for each in others}:
            put(INCORRECT)
            raise Refused
        names = words
    if int(count or 0) > len(names):
        put(f"ERROR: The sync number({count}) must less or equals to the number of standby node "
            f"names({len(names)}). Please make sure the value of synchronous_standby_names "
            "is correct.")
        raise Refused
    listed = ",".join(names)
    return f"{method + ' ' if method else ''}{count}({listed})" if count else listed


def translate(value, datadir):
    """What is written for a value of synchronous_standby_names, without its
    quotes; Refused where a name is not in the file."""
    instances = read()
    groups = re.findall(r"[^,)][^)]*\)?", value) if "(" in value else [value]
    return ", ".join(group(each, datadir, instances) for each in groups)
