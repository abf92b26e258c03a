/* FORWARD cpg/link/heartbeats.h */
#include "cpg/link/heartbeats.h"
