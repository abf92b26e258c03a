# SPDX-License-Identifier: GPL-2.0-or-later
"""The alerts and the dashboard of doc/monitoring name metrics that there are."""
import json
import re
import subprocess
import tempfile
import unittest

import pytest

from tests import CHECKOUT

pytestmark = pytest.mark.quick


PLACE = f"{CHECKOUT}/doc/monitoring"


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def names(text):
    return set(re.findall(r"\bgaussha_[a-z_]+\b", text))


def known():
    """The families' names, as gaussha metrics has them."""
    table = read(f"{CHECKOUT}/cli/status/metrics_text.c")
    return {"gaussha_keeper_answers", "gaussha_finding"} | {
        f"gaussha_{name}" for name in re.findall(r'\{ "([a-z_]+)",', table)}


def finding(name, severity="warning"):
    return f'finding,node="",id="{name}",severity="{severity}"'


# For each alert: series, with their value in the cluster that must raise it, and in one that must
# not. None stands for an absent series.
N2 = ',node="n2"'
CASES = {
    "GausshaFault": [(finding("defect", "fault"), 1, None)],
    "GausshaWarning": [(finding("wal_kept"), 1, 0)],
    "GausshaNoPrimary": [("has_primary", 0, 1), ("region_leads", None, 0)],
    "GausshaWritesWait": [("writes_waiting_seconds", 40, 0)],
    "GausshaNoView": [("view_active", 0, 1)],
    "GausshaKeeperSilent": [("keeper_answers", 0, 1)],
    "GausshaTwoPrimaries": [('node_primary,node="n1"', 1, 1), ("node_primary" + N2, 1, 0)],
    "GausshaNobodyWouldTakeOver": [("takeover_safe", 0, 1), ("promotions_paused", 0, 1),
                                   ("region_leads", None, 0), (finding("failover_unsafe"), 1, 0)],
    "GausshaTakeoverSlow": [("takeover_seconds", 60, 60), ("node_replay_age_seconds" + N2, 9, 0)],
    "GausshaNodeDefect": [("node_defect" + N2 + ',kind="k",cause="c",remedy="r"', 1, None)],
    "GausshaRegionLags": [("region_other_answers", 1, 1), ("region_lag_seconds", 90, 0)],
    "GausshaNodeDown": [("node_running" + N2, 0, 1), ("node_heard" + N2, 1, 1)],
    "GausshaStandbyLags": [("node_lag_bytes" + N2, 10**9, 0)],
    "GausshaStandbyReplaysLate": [("node_replay_age_seconds" + N2, 400, 0)],
    "GausshaReplayPaused": [("node_replay_paused" + N2, 1, 0)],
    "GausshaNewPrimary": [("record_term", "1x60 2", 9)],
    "GausshaDiskFills": [("node_disk_percent" + N2, 90, 90), (finding("data_disk_fills"), 1, 0)],
    "GausshaArchiveLate": [("node_archive_late_seconds" + N2, 400, 0)],
    "GausshaWalPilesUp": [("wal_disk_full_seconds", 60, 60), (finding("wal_kept"), 1, 0)],
    "GausshaReadOnly": [("node_read_only" + N2, 1, 1), ("node_primary" + N2, 1, 0),
                        (finding("read_only"), 1, 0)],
    "GausshaOldRulesStay": [("record_rules", 2, 1)],
    "GausshaPausedForLong": [("promotions_paused", 1, 0)],
    "GausshaWaitsForRearm": [("waits_for_rearm", 1, 0)],
    "GausshaMetadatabaseAway": [("metadatabase_reached", 0, 1), (finding("metadatabase"), 1, 0)],
}
OF_ONE_KEEPER = ("GausshaNoView", "GausshaKeeperSilent", "GausshaTwoPrimaries")


def two_clusters(alert, label, is_other_sound):
    """A test for promtool: each broken cluster raises the alert once, and a sound one does not."""
    series = []
    for words, broken, sound in CASES[alert]:
        name, comma, labels = words.partition(",")
        for cluster, value in (("a", broken), ("b", sound if is_other_sound else broken)):
            series += [{"series": f'gaussha_{name}{{database="db",{label}="{cluster}",'
                                  f'instance="{instance}"{comma}{labels}}}', "values": f"{value}x70"}
                       for instance in ("n1", "n2") if value is not None]
    return {"name": f"{alert} by {label}", "interval": "1m", "input_series": series,
            "promql_expr_test": [{
                "expr": f'count by ({label}) (ALERTS{{alertname="{alert}",alertstate="firing"}})',
                "eval_time": "63m",
                "exp_samples": [{"labels": f'{{{label}="{cluster}"}}',
                                 "value": 2 if alert in OF_ONE_KEEPER else 1}
                                for cluster in ("a" if is_other_sound else "ab")]}]}


class Monitoring(unittest.TestCase):
    def promtool(self, *words):
        done = subprocess.run(["promtool", *words], cwd=PLACE, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              timeout=60, check=False)
        self.assertEqual(done.returncode, 0, done.stdout)

    def test_promtool_takes_the_alerts(self):
        self.promtool("check", "rules", "gaussha.rules.yml")

    def test_the_alerts_are_told_when_they_should_be_and_not_else(self):
        self.promtool("test", "rules", "gaussha.rules.test.yml")

    def test_every_metric_that_is_named_exists(self):
        self.assertGreater(len(known()), 10)
        for file in ("gaussha.rules.yml", "gaussha.rules.test.yml", "dashboard.json"):
            found = names(read(f"{PLACE}/{file}"))
            self.assertTrue(found, file)
            self.assertEqual(found - known(), set(), file)

    def test_the_page_names_metrics_and_alerts_that_exist(self):
        text = read(f"{PLACE}/README.md")
        alerts = set(re.findall(r"`(Gaussha\w+)`", text))
        metrics = set(re.findall(r"`(gaussha_\w+)`", text))
        self.assertTrue(alerts and metrics)
        self.assertEqual((alerts - set(CASES), metrics - known()), (set(), set()))

    def test_the_dashboard_asks_one_source_for_one_database_of_one_cluster(self):
        board = json.loads(read(f"{PLACE}/dashboard.json"))
        variables = [one["name"] for one in board["templating"]["list"]]
        self.assertEqual(variables, ["source", "cluster", "database", "filter"])
        for panel in board["panels"]:
            self.assertEqual(panel["datasource"]["uid"], "${source}", panel["title"])
            for target in panel["targets"]:
                selectors = re.findall(r"\bgaussha_[a-z_]+(\{.*?\})?", target["expr"])
                self.assertEqual(set(selectors), {'{cluster_name="$cluster",database="$database"}'},
                                 panel["title"])

    def test_every_alert_keeps_two_clusters_apart(self):
        """The other cluster has the same database, nodes and instances."""
        alerts = re.findall(r"- alert: (\w+)", read(f"{PLACE}/gaussha.rules.yml"))
        self.assertEqual(set(alerts), set(CASES))
        tests = [two_clusters(alert, label, other)
                 for alert in CASES for label in ("cluster_name", "site") for other in (True, False)]
        with tempfile.NamedTemporaryFile("w", suffix=".yml") as file:
            json.dump({"rule_files": [f"{PLACE}/gaussha.rules.yml"], "evaluation_interval": "1m",
                       "tests": tests}, file)
            file.flush()
            self.promtool("test", "rules", file.name)
