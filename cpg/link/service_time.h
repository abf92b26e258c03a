/* FORWARD cpg/link/decide_left_out.h */
#include "cpg/link/decide_left_out.h"
