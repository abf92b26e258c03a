/* FORWARD gauss/survey.h */
#include "gauss/survey.h"
