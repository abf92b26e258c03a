/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_signal.h - sends a signal to the running server.
 */
#ifndef GAUSS_PROGRAMS_SERVER_SIGNAL_H
#define GAUSS_PROGRAMS_SERVER_SIGNAL_H

#include <stdbool.h>

struct instance;

/* Never signals another process that has reused the server's pid. Returns false
 * if no server runs. */
bool server_signal_send(const struct instance *instance, int number);

#endif
