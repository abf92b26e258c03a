#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Has Pacemaker's executor on this node drop a recurring monitor that its controller
takes for active.

usage: drop_monitor.py RESOURCE INTERVAL_MS

Every function of the executor's API is a member of one struct, in the order of
crm/lrmd.h.
"""
import ctypes
import ctypes.util
import sys

CONNECT, DISCONNECT, CANCEL = 0, 4, 11


class Executor(ctypes.Structure):
    _fields_ = [("functions", ctypes.POINTER(ctypes.c_void_p)), ("private", ctypes.c_void_p)]


def main():
    resource, interval_ms = sys.argv[1].encode(), int(sys.argv[2])
    library = ctypes.CDLL(ctypes.util.find_library("lrmd"))
    library.lrmd_api_new.restype = ctypes.POINTER(Executor)
    executor = library.lrmd_api_new()

    def call(number, *arguments):
        function = ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_void_p,
                                    *(type(argument) for argument in arguments))
        return function(executor.contents.functions[number])(executor, *arguments)

    status = call(CONNECT, ctypes.c_char_p(b"test"), ctypes.pointer(ctypes.c_int()))
    if status == 0:
        status = call(CANCEL, ctypes.c_char_p(resource), ctypes.c_char_p(b"monitor"),
                      ctypes.c_uint(interval_ms))
        call(DISCONNECT)
    sys.exit(f"the executor answered {status}" if status != 0 else 0)


if __name__ == "__main__":
    main()
