/* FORWARD gauss/programs/process.h */
#include "gauss/programs/process.h"
