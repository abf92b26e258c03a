/* FORWARD agents/opengauss/rebuild.h */
#include "agents/opengauss/rebuild.h"
