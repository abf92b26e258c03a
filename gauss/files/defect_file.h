/* FORWARD gauss/defect.h */
#include "gauss/defect.h"
