/* FORWARD cpg/connection.h */
#include "cpg/connection.h"
