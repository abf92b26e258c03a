/* FORWARD agents/opengauss/halt.h */
#include "agents/opengauss/halt.h"
