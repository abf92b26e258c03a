/* FORWARD gauss/files/restore_files.h */
#include "gauss/files/restore_files.h"
