/* FORWARD cli/admin/command_pause.h */
