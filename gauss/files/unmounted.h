/* FORWARD gauss/files/file_system.h */
#include "gauss/files/file_system.h"
