/* FORWARD agents/opengauss/keeper.h */
#include "agents/opengauss/keeper.h"
