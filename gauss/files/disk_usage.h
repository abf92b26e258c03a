/* FORWARD gauss/files/volumes.h */
#include "gauss/files/volumes.h"
