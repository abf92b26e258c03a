/* FORWARD gauss/files/server_files.h */
#include "gauss/files/server_files.h"
