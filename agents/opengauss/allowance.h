/* FORWARD agents/opengauss/environment.h */
#include "agents/opengauss/environment.h"
