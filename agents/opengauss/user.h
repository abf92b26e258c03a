/* FORWARD agents/opengauss/observe.h */
#include "agents/opengauss/observe.h"
