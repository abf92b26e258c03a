/* FORWARD gauss/files/outside_parts.h */
#include "gauss/files/outside_parts.h"
