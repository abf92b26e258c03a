# SPDX-License-Identifier: GPL-2.0-or-later
"""What the time was spent on in which clients had no answer, by the nodes' logs.

    found = steps(lab.logs(), begin, end)   # local times, as the logs have them
    print("\\n".join(table(found)))

How a moment is attributed: several things may go on at once, as an action and the
keeper's step in it.  Each kind is a row below, and of those that go on the last row
has the moment.  So the rows go from what waits to what it waits for: Pacemaker has
only what no action takes, an agent only what neither keeper nor server takes.  What
goes on beside the way to the new primary, as a stop on a node that is cut off, stands
above that.  When the address is up, nobody waits for Pacemaker any more, and other
rows hold.
"""
import dataclasses
import datetime
import re

from tests.lab.logs import MONTHS, STAMP

# What began longer before the silence, or ended longer after it, is no part of it.
MARGIN = datetime.timedelta(seconds=5)
BAR, SHORT = 40, 0.02
FENCED = re.compile(r"Peer (\S+) was terminated")


@dataclasses.dataclass(frozen=True)
class Step:
    """A part of the silence; begin_ms counts from where that begins."""
    name: str
    whose: str
    begin_ms: int
    length_ms: int


def action(resource, name, whose, text):
    return (text, whose, rf"executing - rsc:{resource} action:{name} ",
            rf"\b{resource} {name} \(call ")


def keeper(name, whose="GaussHA"):
    """A step of a promotion, by the keeper's own name for it."""
    return (name, whose, rf"promotion: .* to {name}: ", rf"promotion: .* from {name} to ")


# Name, whose, the line that begins it, the line that ends it; None is the silence's
# own begin or end.
DEATH = r"postmaster \(process \d+\) has ended$"
LAST_STEP = ("letting commits return", "GaussHA", "promotion: grant is the newest",
             "commits return")
NOTICING = ("noticing the lost node", "corosync", None, "new membership .* Members left")
UNTIL_ADDRESS = (
    ("not explained by the logs", "nobody", None, None),
    ("noticing the death", "GaussHA", None, DEATH),
    ("telling Pacemaker of the death", "GaussHA", DEATH, "-> S_POLICY_ENGINE"),
    ("going on to the next action", "Pacemaker", "-> S_POLICY_ENGINE", "-> S_IDLE"),
    action("db", "start", "openGauss", "starting a server"),
    ("monitor before the next action", "GaussHA",
     "execution of monitor operation for db ", r"Result of monitor operation for db on \w+: [a-z]"),
    action("vip", "stop", "GaussHA", "stopping the address"),
    action("db", "demote", "GaussHA", "demoting the old primary"),
    ("ending the old primary", "openGauss", "executing - rsc:db action:demote ",
     "has ended, as it was told to"),
    NOTICING,
    ("waiting for a majority", "corosync", "Quorum lost", "Quorum acquired"),
    ("electing a coordinator", "Pacemaker", "-> S_ELECTION",
     "S_FINALIZE_JOIN -> |-> S_PENDING"),
    ("deciding what to do", "Pacemaker", "-> S_POLICY_ENGINE", "S_POLICY_ENGINE -> "),
    ("fencing", "Pacemaker", r"Requesting fencing \(", FENCED),
    action("db", "promote", "GaussHA", "promoting, the agent's part"),
    keeper("waiting for refusals"),
    keeper("recording the grant"),
    keeper("taking the lease"),
    keeper("promoting the database", "openGauss"),
    keeper("verifying the grant"),
    LAST_STEP,
    action("vip", "start", "GaussHA", "starting the address"),
)
FROM_ADDRESS = (
    ("connecting and writing again", "clients", None, None),
    ("putting names in force", "GaussHA", "rule: .* to (recording both rules|setting the names): ",
     "rule: in force"),
    LAST_STEP,
)


def timed(lines, begin, end):
    """(time, line) of those that matter; the logs do not tell the year."""
    for line in lines:
        stamp = STAMP.match(line)
        if not stamp or stamp[1] not in MONTHS:
            continue
        month = MONTHS.index(stamp[1]) + 1
        year = begin.year + (begin.month == 12 and month == 1)
        at = datetime.datetime.fromisoformat(
            f"{year}-{month:02}-{int(stamp[2]):02} {stamp[3]}")
        if begin - MARGIN <= at <= end + MARGIN:
            yield at, line


def spans(seen, row, begin, end):
    """When a row's thing went on.  Each node has its own; what a node was at when it was
    fenced does not count."""
    _, _, first, last = row
    if last is None:
        return [(begin, end)]
    found, open_since = [], {"": begin} if first is None else {}
    for at, line in seen:
        node, fenced = line.split()[3], FENCED.search(line)
        if fenced:
            open_since.pop(fenced[1], None)
        if re.search(last, line) and at >= min(open_since.values(), default=at):
            ended = [node] if node in open_since else list(open_since)
            found += [(open_since.pop(one), at) for one in ended]
        if first is not None and re.search(first, line):
            open_since.setdefault(node, at)
    return found


def covered(seen, rows, begin, end):
    """(name, whose, begin, end) without gaps: the last row has each moment."""
    going = [(row, span) for row in rows for span in spans(seen, row, begin, end)]
    cuts = sorted({begin, end} | {at for _, span in going for at in span if begin < at < end})
    for since, until in zip(cuts, cuts[1:]):
        row = [row for row, span in going if span[0] <= since and until <= span[1]][-1]
        yield row[0], row[1], since, until


def steps(lines, begin, end):
    """The whole time from begin to end, as a list of Step."""
    def ms(at):
        return round((at - begin).total_seconds() * 1000)
    seen = list(timed(lines, begin, end))
    start = action("vip", "start", "", "")
    up = max((at for _, at in spans(seen, start, begin, end) if begin < at < end), default=end)
    # Nobody waits to notice a node that leaves in order.
    is_orderly = any("Shutting down Pacemaker" in line for at, line in seen if at < end)
    rows = [row for row in UNTIL_ADDRESS if not (is_orderly and row is NOTICING)]
    found = []
    for name, whose, since, until in [*covered(seen, rows, begin, up),
                                      *covered(seen, FROM_ADDRESS, up, end)]:
        if found and (found[-1].name, found[-1].whose) == (name, whose):
            since = begin + datetime.timedelta(milliseconds=found.pop().begin_ms)
        if ms(until) > ms(since):
            found.append(Step(name, whose, ms(since), ms(until) - ms(since)))
    return found


def steps_since(lines, ago_ms, length_ms):
    """The same for a silence that began so long ago."""
    begin = datetime.datetime.now() - datetime.timedelta(milliseconds=ago_ms)
    return steps(lines, begin, begin + datetime.timedelta(milliseconds=length_ms))


def by_owner(found):
    """{whose: ms}, the longest first."""
    sums = {}
    for step in found:
        sums[step.whose] = sums.get(step.whose, 0) + step.length_ms
    return dict(sorted(sums.items(), key=lambda one: -one[1]))


def table(found):
    """Lines to print; steps too short for the eye are one line."""
    whole = sum(step.length_ms for step in found)
    form = "  {:32} {:10} {:>6}  {}"
    lines, short = [form.format("step", "whose", "ms", "").rstrip()], []
    for step in found:
        if step.length_ms < SHORT * whole:
            short.append(step.length_ms)
            continue
        first, last = (round(BAR * at / whole) for at in (
            step.begin_ms, step.begin_ms + step.length_ms))
        lines.append(form.format(step.name, step.whose, step.length_ms,
                                 " " * first + "#" * max(1, last - first)))
    if short:
        lines.append(form.format(f"{len(short)} shorter steps", "", sum(short), "").rstrip())
    return [*lines, "  in all: " + ", ".join(
        f"{whose} {ms} ms" for whose, ms in by_owner(found).items())]
