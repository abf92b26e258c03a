/* FORWARD qdevice/ping.h */
#include "qdevice/ping.h"
