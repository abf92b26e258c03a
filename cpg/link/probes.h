/* FORWARD cpg/link/path_probes.h */
#include "cpg/link/path_probes.h"
