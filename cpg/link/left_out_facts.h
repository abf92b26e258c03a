/* FORWARD cpg/link/link_watch.h */
#include "cpg/link/link_watch.h"
