# SPDX-License-Identifier: GPL-2.0-or-later
import pathlib

CHECKOUT = str(pathlib.Path(__file__).resolve().parents[1])
