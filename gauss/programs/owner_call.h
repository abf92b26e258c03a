/* FORWARD gauss/programs/owner_process.h */
#include "gauss/programs/owner_process.h"
