/* FORWARD lib/process.h */
#include "lib/process.h"
