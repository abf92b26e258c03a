/* FORWARD cli/restore/command_restore.h */
