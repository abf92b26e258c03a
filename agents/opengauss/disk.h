/* FORWARD agents/opengauss/faults.h */
#include "agents/opengauss/faults.h"
