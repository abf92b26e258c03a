/* FORWARD gauss/files/no_data.h */
#include "gauss/files/no_data.h"
