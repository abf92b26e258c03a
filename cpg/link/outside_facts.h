/* FORWARD cpg/link/decide_outside.h */
#include "cpg/link/decide_outside.h"
