/* FORWARD keeper/own_report.h */
#include "keeper/own_report.h"
