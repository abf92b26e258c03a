/* FORWARD keeper/promotion/promotion_facts.h */
#include "keeper/promotion/promotion_facts.h"
