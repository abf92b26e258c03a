/* FORWARD agents/opengauss/launch.h */
#include "agents/opengauss/launch.h"
