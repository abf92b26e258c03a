/* FORWARD gauss/programs/installation.h */
#include "gauss/programs/installation.h"
