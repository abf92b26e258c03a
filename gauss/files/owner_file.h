/* FORWARD gauss/owner.h */
#include "gauss/owner.h"
