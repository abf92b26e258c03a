/* FORWARD cli/setup/command_adopt.h */
