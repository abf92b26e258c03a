/* FORWARD agents/opengauss/renew.h */
#include "agents/opengauss/renew.h"
