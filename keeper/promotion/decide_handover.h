/* FORWARD keeper/promotion/commit_watch.h */
#include "keeper/promotion/commit_watch.h"
