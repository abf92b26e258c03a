# SPDX-License-Identifier: GPL-2.0-or-later
"""The results of test runs in a file, the journal, which has one line for each case.

usage: python3 -m tests.harness.results sum|durations JOURNAL [TITLE STATUS...]
  sum        prints the failed cases, their causes, and the closing line after TITLE;
             each STATUS is the exit status of a pytest that has written to JOURNAL
  durations  writes the measured seconds to tests/durations.tsv
"""
import collections
import pathlib
import re
import sys

from tests import CHECKOUT

DURATIONS = pathlib.Path(CHECKOUT, "tests/durations.tsv")
LOGS = pathlib.Path(CHECKOUT, "build/logs")
CAUSE_LINES, CAUSE_WIDTH = 12, 300
ALARM = re.compile(r"\b(error|crit|reset): |was not scheduled")
Result = collections.namedtuple("Result", "outcome seconds tier")


def group_of(case):
    """The class of a case, or its file.  One worker runs a whole group."""
    return case.partition("[")[0].rsplit("::", 1)[0]


def rows(path):
    """Ignores a last line that is incomplete."""
    text = path.read_text(encoding="utf-8") if path.exists() else ""
    return [line.split("\t") for line in text.split("\n")[:-1]]


def read(journal, after_line=0):
    """{case: its last Result}"""
    return {row[3]: Result(row[0], float(row[1]), row[2]) for row in rows(journal)[after_line:] if len(row) >= 4}


def append(journal, case, result):
    journal.parent.mkdir(parents=True, exist_ok=True)
    with journal.open("a", encoding="utf-8") as file:
        file.write(f"{result.outcome}\t{result.seconds:.1f}\t{result.tier}\t{case}\n")


def logs_of(case, folder=LOGS):
    return folder / re.sub(r"\W+", ".", case.removeprefix("tests/").replace(".py", ""))[:200]


def cause_of(case, folder=LOGS):
    """The places and the error in pytest's report, and the last alarms in the nodes' logs,
    for a reader who has only the end of the output."""
    report = logs_of(case, folder) / "failure.txt"
    text = report.read_text(encoding="utf-8") if report.exists() else ""
    errors = re.findall(r"(?m)^(?:E  |tests/\S+:\d+: in ).*", text)
    alarms = [line for log in sorted(report.parent.glob("*/all.log"))
              for line in log.read_text(encoding="utf-8").splitlines() if ALARM.search(line)]
    return [f"    {line[:CAUSE_WIDTH]}" for line in errors[:CAUSE_LINES] + alarms[-CAUSE_LINES:]]


def closing_line(results):
    count = collections.Counter(result.outcome for result in results)
    skipped = f", {count['skipped']} skipped" if count["skipped"] else ""
    return f"{count['passed']} passed, {count['failed']} failed{skipped}"


def is_complete(statuses, has_failed_case):
    """A pytest that has run all its cases ends with 0, or with 1 if one of them has failed."""
    return all(status == "0" or (status == "1" and has_failed_case) for status in statuses)


def durations():
    """{(tier, group): its usual seconds}"""
    return {(tier, group): int(seconds) for tier, seconds, group in rows(DURATIONS)}


def write_durations(results):
    measured = collections.Counter()
    for case, result in results.items():
        measured[result.tier, group_of(case)] += result.seconds
    DURATIONS.write_text("".join(
        f"{tier}\t{seconds:.0f}\t{group}\n"
        for (tier, group), seconds in sorted({**durations(), **measured}.items())
        if seconds >= 10), encoding="utf-8")


def main():
    if len(sys.argv) < 3 or sys.argv[1] not in ("sum", "durations"):
        sys.exit(__doc__)
    journal = pathlib.Path(sys.argv[2])
    results = read(journal)
    if not results:
        sys.exit("No case has run.  If you selected cases by name, check the words.")
    if sys.argv[1] == "durations":
        write_durations(results)
        return
    failed = [case for case, result in results.items() if result.outcome == "failed"]
    for case in failed:
        print(f"FAILED {case}", *cause_of(case), sep="\n")
    complete = is_complete(sys.argv[4:], bool(failed))
    print(*sys.argv[3:4], ("" if complete else "INCOMPLETE, so far ") + closing_line(results.values()))
    sys.exit(bool(failed) or not complete)


if __name__ == "__main__":
    main()
