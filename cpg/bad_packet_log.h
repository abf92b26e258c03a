/* FORWARD cpg/corosync_log.h */
#include "cpg/corosync_log.h"
