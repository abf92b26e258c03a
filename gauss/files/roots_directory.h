/* FORWARD gauss/files/owner_directory.h */
#include "gauss/files/owner_directory.h"
