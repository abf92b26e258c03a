/* FORWARD gauss/files/wal_files.h */
#include "gauss/files/wal_files.h"
