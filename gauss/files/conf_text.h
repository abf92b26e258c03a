/* FORWARD gauss/files/conf_change.h */
#include "gauss/files/conf_change.h"
