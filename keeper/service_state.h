/* FORWARD keeper/report.h */
#include "keeper/report.h"
