/* FORWARD agents/fence_gaussha/options.h */
#include "agents/fence_gaussha/options.h"
