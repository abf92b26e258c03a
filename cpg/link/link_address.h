/* FORWARD cpg/link/address.h */
#include "cpg/link/address.h"
