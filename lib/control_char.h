/* FORWARD lib/text.h */
#include "lib/text.h"
