/* FORWARD keeper/lease/maintenance.h */
#include "keeper/lease/maintenance.h"
