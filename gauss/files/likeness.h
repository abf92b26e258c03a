/* FORWARD gauss/files/fingerprint.h */
#include "gauss/files/fingerprint.h"
