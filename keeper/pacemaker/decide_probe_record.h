/* FORWARD keeper/pacemaker/probe_record.h */
#include "keeper/pacemaker/probe_record.h"
