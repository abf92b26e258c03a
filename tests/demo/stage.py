# SPDX-License-Identifier: GPL-2.0-or-later
"""Scripts outside this tree import the fixtures from this folder, by their names in 0.5.0."""
import importlib
import pathlib
import site
import sys

site.addsitedir(pathlib.Path(__file__).resolve().parents[2])
for module in ("harness.stage", "harness.database", "harness.regions", "lab.cluster"):
    sys.modules[module.partition(".")[2]] = importlib.import_module(f"tests.{module}")
