/* FORWARD lib/run.h */
#include "lib/run.h"
