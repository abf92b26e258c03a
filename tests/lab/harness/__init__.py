# SPDX-License-Identifier: GPL-2.0-or-later
if __name__ != "tests.harness":
    raise ImportError("import this package as tests.harness, so that its modules are loaded only once")
