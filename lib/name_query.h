/* FORWARD lib/account.h */
#include "lib/account.h"
