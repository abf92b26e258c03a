/* FORWARD gauss/files/hba.h */
#include "gauss/files/hba.h"
