/* FORWARD keeper/history/fencing_history.h */
#include "keeper/history/fencing_history.h"
