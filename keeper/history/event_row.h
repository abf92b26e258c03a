/* FORWARD keeper/history/export.h */
#include "keeper/history/export.h"
