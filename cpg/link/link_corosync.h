/* FORWARD cpg/link/link_privileged.h */
#include "cpg/link/link_privileged.h"
