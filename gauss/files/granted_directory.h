/* FORWARD gauss/files/server_directories.h */
#include "gauss/files/server_directories.h"
