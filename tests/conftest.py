# SPDX-License-Identifier: GPL-2.0-or-later
"""Loads the harness into pytest; doc/developers/testing.md."""
pytest_plugins = [f"tests.harness.{name}" for name in ("selection", "progress", "labs", "speed")]
