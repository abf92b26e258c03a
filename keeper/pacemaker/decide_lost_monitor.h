/* FORWARD keeper/pacemaker/monitor_watch.h */
#include "keeper/pacemaker/monitor_watch.h"
