/* FORWARD keeper/report_code.h */
#include "keeper/report_code.h"
