/* FORWARD gauss/upgrade.h */
#include "gauss/upgrade.h"
