/* FORWARD cli/admin/command_quorum.h */
