/* FORWARD gauss/files/trusted_path.h */
#include "gauss/files/trusted_path.h"
