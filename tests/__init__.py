# SPDX-License-Identifier: GPL-2.0-or-later
import pathlib

CHECKOUT = str(pathlib.Path(__file__).resolve().parents[1])

# The folder tests/lab/harness is imported as tests.harness.
__path__.append(f"{CHECKOUT}/tests/lab")
