/* FORWARD agents/opengauss/saved_state.h */
#include "agents/opengauss/saved_state.h"
