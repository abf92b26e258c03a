/* FORWARD keeper/observer.h */
#include "keeper/observer.h"
