/* FORWARD agents/opengauss/zones.h */
#include "agents/opengauss/zones.h"
