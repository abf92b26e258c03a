/* FORWARD gauss/files/kept_copy.h */
#include "gauss/files/kept_copy.h"
