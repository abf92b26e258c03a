/* FORWARD cli/admin/command_region.h */
