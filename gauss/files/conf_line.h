/* FORWARD gauss/files/conf_file.h */
#include "gauss/files/conf_file.h"
