/* FORWARD agents/opengauss/actions.h */
#include "agents/opengauss/actions.h"
