/* FORWARD gauss/programs/gs_ctl.h */
#include "gauss/programs/gs_ctl.h"
