/* FORWARD gauss/programs/proc_table.h */
#include "gauss/programs/proc_table.h"
