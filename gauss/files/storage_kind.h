/* FORWARD gauss/instance.h */
#include "gauss/instance.h"
