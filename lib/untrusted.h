/* FORWARD lib/worker.h */
#include "lib/worker.h"
