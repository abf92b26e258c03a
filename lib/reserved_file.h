/* FORWARD lib/own_files.h */
#include "lib/own_files.h"
